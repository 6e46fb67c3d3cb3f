/** Judges `ip-hash` by the rules in katas/load-balancing/ip-hash/README.md. */
import fc from "fast-check";
import {
  arg,
  call,
  construct,
  defineSpec,
  equal,
  fail,
  scripts,
  stringify,
  system,
  within,
} from "kata/harness";
import { hash32, type Hash32 } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/ip-hash/stub.ts";
import { balanceCases } from "./cases.ts";
import { backendId, numberedIds } from "../pools/backend-ids.ts";
import { judgePicks, unlessAmong } from "../pools/picks.ts";
import {
  clients,
  CORPUS,
  EVERY_GAP,
  MALFORMED,
  ODD_LISTS,
  pools,
  spellings,
  usualSpellings,
  type Pool,
} from "./inputs.ts";
import { NEAR_MALFORMED, NEAR_SPELLINGS } from "./near-addresses.ts";

const EIGHT = Array.from({ length: 8 }, (_, i) => `backend-${i + 1}`);
const FIFTY = numberedIds(50);
const FEW_CLIENTS = CORPUS.slice(0, 20);

interface Setup {
  readonly backends: readonly string[];
  readonly hash: keyof typeof HASHES;
}
const HASHES = {
  usual: hash32,
  "often 0 or 2^32 - 1": (text, seed) =>
    [0, 2 ** 32 - 1][hash32(text, seed + 1) % 4] ?? hash32(text, seed),
} satisfies Record<string, Hash32>;

const outages = scripts<Setup>({
  setup: { backends: [["a", "b"], ["a"], ["c", "a", "b"]], hash: ["usual", "often 0 or 2^32 - 1"] },
  writes: { setUp: [1, backendId(3), arg.each([false, true])] },
  reads: { pick: [1, FEW_CLIENTS] },
  // No call adds a backend.
  maxSize: 1,
});

defineSpec<typeof Stub>("ip-hash", ({ IpHash }, check) => {
  const build = (backends: readonly string[], down: readonly string[] = []): Stub.IpHash => {
    const built = new IpHash({ backends: [...backends], hash: hash32 });
    for (const id of down) built.setUp(id, false);
    return built;
  };
  /** A balancer with that history, and the backends that are up after it. */
  const prepare = ({ ids, toggles }: Pool): { built: Stub.IpHash; up: string[] } => {
    const built = build(ids);
    const changes = toggles.map(({ who, up }) => [ids[who % ids.length]!, up] as const);
    for (const [id, up] of changes) built.setUp(id, up);
    return { built, up: ids.filter((id) => new Map(changes).get(id) !== false) };
  };
  const pickAll = (built: Stub.IpHash, from: readonly string[], up: readonly string[]): unknown[] =>
    from.map((client) => {
      const picked = built.pick(client);
      const expected = unlessAmong(up, picked);
      if (expected !== undefined) fail(`pick("${client}")`, expected, stringify(picked));
      return picked;
    });

  const checkStable = ({ pool, from }: { pool: Pool; from: readonly string[] }): void => {
    const { built, up } = prepare(pool);
    const reversed = pool.ids.toReversed();
    const twin = build(
      reversed,
      pool.ids.filter((id) => !up.includes(id)),
    );
    const first = pickAll(built, from, up);
    // In reverse, so each pick has a different history.
    for (const [i, client] of [...from.entries()].reverse()) {
      equal(built.pick(client), first[i], `pick("${client}"), asked again after others`);
      equal(twin.pick(client), first[i], `pick("${client}") of a balancer with the reversed list`);
    }
  };
  const lastOneUp = { ids: FIFTY, toggles: FIFTY.slice(1).map((_, who) => ({ who, up: false })) };
  check.property(
    "same-client-same-backend",
    {
      claim: "a client gets the same live backend, whatever the list order or earlier calls",
      rule: [1, 4],
      points: 20,
      runs: 40,
      once: [fc.constant({ pool: lastOneUp, from: FEW_CLIENTS })],
    },
    fc.record({ pool: pools, from: clients }),
    checkStable,
  );

  const checkSameClient = ({ one, other }: { one: string; other: string }): void => {
    const built = build(FIFTY);
    equal(built.pick(other), built.pick(one), `pick("${other}"), against pick("${one}")`);
  };
  check.property(
    "spelling-does-not-matter",
    {
      claim: "the usual spellings of an address go to the same backend",
      rule: 2,
      points: 12,
      runs: 40,
    },
    usualSpellings,
    checkSameClient,
  );

  check.property(
    "outage-moves-only-its-clients",
    {
      claim: "an outage moves only that backend's clients, and recovery brings them back",
      rule: [4, 5],
      points: 25,
      runs: 40,
    },
    fc.record({ pool: pools, from: clients }),
    ({ pool, from }) => {
      const { built, up } = prepare(pool);
      const before = pickAll(built, from, up);
      for (const id of up) {
        built.setUp(id, false);
        const during = pickAll(
          built,
          from,
          up.filter((other) => other !== id),
        );
        built.setUp(id, true);
        for (const [i, client] of from.entries()) {
          if (before[i] !== id)
            equal(during[i], before[i], `pick("${client}") while "${id}" is down`);
          equal(built.pick(client), before[i], `pick("${client}") when "${id}" is up again`);
        }
      }
    },
  );

  let homes: unknown[] | undefined;
  /** The clients that go to a backend while all eight are up. */
  const clientsOf = (id: string): string[] => {
    const picked = (homes ??= pickAll(build(EIGHT), CORPUS, EIGHT));
    return CORPUS.filter((_, i) => picked[i] === id);
  };
  /** For each backend that stays up, how many clients it takes over. */
  const inherited = (down: readonly string[]): [string, number][] => {
    const up = EIGHT.filter((id) => !down.includes(id));
    const picked = pickAll(build(EIGHT, down), down.flatMap(clientsOf), up);
    return up.map((id) => [id, picked.filter((each) => each === id).length]);
  };

  // At least 8 standard deviations for a uniform hash: false alarm < 1e-13. The corpus is fixed, so
  // one balancer always gets one verdict.
  check.vector(
    "balanced",
    {
      claim: "each live backend gets within 15% of its fair share of clients",
      rule: 6,
      points: 15,
      cases: balanceCases({ IpHash }),
      limitMs: 10_000,
    },
    [[], ["backend-3"], ["backend-1", "backend-6", "backend-8"]],
    (down) => {
      const share = CORPUS.length / (EIGHT.length - down.length);
      for (const [id, gained] of inherited(down)) {
        const what = `clients of ${id}, of ${CORPUS.length} and with ${stringify(down)} down`;
        within(clientsOf(id).length + gained, 0.85 * share, 1.15 * share, what);
      }
    },
  );

  check.vector(
    "displaced-spread",
    {
      claim: "no backend inherits over 1.5 times its share of a failed backend's clients",
      rule: 6,
      points: 10,
      limitMs: 10_000,
    },
    EIGHT,
    (lost) => {
      const displaced = clientsOf(lost).length;
      for (const [id, gained] of inherited([lost])) {
        const what = `clients that ${id} takes over from ${lost}, of ${displaced}`;
        within(gained, 0, (1.5 * displaced) / (EIGHT.length - 1), what);
      }
    },
  );

  const balancer = system(
    { IpHash },
    (it, { backends, hash }: Setup) =>
      new it.IpHash({ backends: [...backends], hash: HASHES[hash] }),
  );
  check.referee(
    "up-and-down",
    {
      claim: "setUp reports whether it changed anything, and pick succeeds while any backend is up",
      rule: 4,
      points: 6,
      runs: 40,
    },
    outages,
    balancer.refereedBy(({ backends }) => {
      const isUp = new Map(backends.map((id) => [id, true]));
      return (step, answer) => {
        const [id, up] = step.args as [string, boolean];
        judgePicks(step, answer, (picked) =>
          unlessAmong(
            backends.filter((it) => isUp.get(it)),
            picked,
          ),
        );
        if (step.method === "setUp") equal(answer, isUp.get(id) === !up, "");
        if (isUp.has(id)) isUp.set(id, up);
      };
    }),
  );

  check.property(
    "rare-spellings",
    {
      claim: "every valid spelling of an address goes to the same backend",
      rule: 3,
      points: 4,
      runs: 40,
      examples: [
        ...EVERY_GAP,
        ...["0:0:0:0:0:ffff", "0000:0000:0000:0000:0000:ffff", "::FFFF", "0::ffff"].flatMap(
          (start) =>
            ["192.168.100.200", "192.0.2.1"].map((one) => ({ one, other: `${start}:${one}` })),
        ),
        ...NEAR_SPELLINGS,
      ],
      polish: true,
    },
    spellings,
    checkSameClient,
  );

  check.vector(
    "odd-ids",
    { claim: "an ID may contain any characters", rule: 7, points: 2, polish: true },
    ODD_LISTS,
    (ids) => checkStable({ pool: { ids, toggles: [] }, from: FEW_CLIENTS }),
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "a balancer is not affected by other balancers or by later changes to its list",
      rule: [1, 7],
      points: 2,
      runs: 15,
      polish: true,
    },
    outages,
    { ...balancer, except: ["arguments", "results"] },
  );

  const badPicks = MALFORMED.map((text) => call("pick", text));
  const nearPicks = NEAR_MALFORMED.map((text) => call("pick", text));
  check.refuses(
    "refuses-bad-input",
    {
      claim: "bad lists and malformed addresses are refused, even with all backends down",
      rule: [3, 7],
      points: 4,
      replaces: "malformed-is-rejected",
      polish: true,
    },
    { given: () => build(["a"]), TypeError: [...badPicks, ...nearPicks] },
    { given: () => build(["a"], ["a"]), TypeError: badPicks },
    {
      given: () => ({ IpHash }),
      TypeError: [[], [""], ["a", ""], ["a", "a"], ["a", "b", "a"]].map((backends) =>
        construct("IpHash", { backends, hash: hash32 }),
      ),
    },
  );
});
