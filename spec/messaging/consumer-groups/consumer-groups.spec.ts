/** Judges `consumer-groups`. Rules are those of katas/messaging/consumer-groups/README.md. */
import {
  call,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  perform,
  system,
  throws,
  type Script,
  type Step,
} from "kata/harness";
import { play } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/consumer-groups/stub.ts";
import { crowdCases } from "./cases.ts";
import { churn, commits, expiries, mixed, steppingBack } from "./inputs.ts";
import { Referee, type Setup } from "./referee.ts";

const AHEAD = new Map<unknown, number>([
  ["previous", -1],
  ["current", 0],
  ["next", 1],
]);

defineSpec<typeof Stub>("consumer-groups", ({ GroupCoordinator }, check) => {
  /** `owners` is read on a twin, so that reading it cannot remove members whom the call forgot. */
  const judge =
    ({ isSticky = false } = {}) =>
    async ({ setup, steps }: Script<Setup, Step>): Promise<void> => {
      await play(({ story }) => {
        const clock = new VirtualClock();
        const group = new GroupCoordinator({ ...setup, clock });
        const twin = new GroupCoordinator({ ...setup, clock });
        const referee = new Referee(setup);
        for (const { atMs = 0, method, args = [] } of steps) {
          clock.set(atMs);
          referee.expire(atMs);
          const real = args.map((it) => (AHEAD.has(it) ? referee.generation + AHEAD.get(it)! : it));
          const made = call(method as keyof Stub.GroupCoordinator, ...real);
          const answer = perform(group, made);
          perform(twin, made);
          const owners = twin.owners();
          const shown = owners.length <= 30 ? `; owners ${JSON.stringify(owners)}` : "";
          // Cheaper than `made.text`, which matters because every step is told.
          const text = `${method}(${real.map((it) => JSON.stringify(it)).join(", ")})`;
          story.push(`at ${atMs} ms: ${text} -> ${JSON.stringify(answer)}${shown}`);
          equal(answer, referee.answer(made, owners), text);
          referee.judgeOwners(owners, { isSticky });
        }
      });
    };

  check.property(
    "matches-model",
    {
      claim: "every change starts a generation in which the members share all partitions evenly",
      rule: [1, 2, 6],
      points: 25,
      runs: 30,
      swarmRuns: 70,
      cases: crowdCases({ GroupCoordinator }),
    },
    mixed,
    judge(),
  );

  check.property(
    "minimal-movement",
    { claim: "a change moves as few partitions as possible", rule: 3, points: 25, runs: 50 },
    churn,
    judge({ isSticky: true }),
  );

  check.property(
    "fencing",
    {
      claim: "only the owner can commit, in the current generation",
      rule: 7,
      points: 20,
      runs: 25,
    },
    commits,
    judge(),
  );

  check.property(
    "expiry",
    {
      claim: "a member expires one session after its last contact",
      rule: [4, 5],
      points: 20,
      runs: 25,
    },
    expiries,
    judge(),
  );

  check.property(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 10, points: 2, runs: 15, polish: true },
    steppingBack,
    judge(),
  );

  check.property(
    "odd-names",
    { claim: "any string names a member", rule: 10, points: 2, runs: 15, polish: true },
    mixed.with({ hostileKeys: true }),
    judge(),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a group", rule: 10, points: 3, runs: 15, polish: true },
    mixed.only("join", "leave", "sync", "owners"),
    system(
      { GroupCoordinator },
      (it, setup: Setup, { clock }) => new it.GroupCoordinator({ ...setup, clock }),
    ),
  );

  const badCalls = [
    ...notIntegersIn(0, 1).flatMap((partition) => [
      call("commit", "a", 2, partition, 5),
      call("committed", partition),
    ]),
    ...[...notIntegersIn(0, Number.MAX_SAFE_INTEGER), 2 ** 53].map((offset) =>
      call("commit", "a", 2, 0, offset),
    ),
  ];
  check.vector(
    "bad-input",
    { claim: "a bad partition or offset is refused first", rule: 9, points: 2, polish: true },
    badCalls,
    (bad) => {
      const clock = new VirtualClock();
      const group = new GroupCoordinator({ clock, partitions: 2, sessionMs: 100 });
      for (const member of ["a", "b"]) {
        group.join(member);
        clock.advance(50);
      }
      throws(() => perform(group, bad), "RangeError", bad.text);
      clock.advance(50);
      equal(
        group.join("c").generation,
        4,
        "the generation of c, who joins when a and b have expired: a before the refused call, and b after it",
      );
    },
  );

  const options = { clock: new VirtualClock(), partitions: 1, sessionMs: 1 };
  check.refuses(
    "bad-options",
    { claim: "a bad option is a RangeError", rule: 9, points: 1, polish: true },
    {
      given: () => ({ GroupCoordinator }),
      RangeError: Object.entries({ partitions: 10_000, sessionMs: 1e9 }).flatMap(([name, max]) =>
        notIntegersIn(1, max).map((bad) =>
          construct("GroupCoordinator", { ...options, [name]: bad }),
        ),
      ),
    },
  );
});
