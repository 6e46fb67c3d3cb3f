/** Judges `consistent-hashing`. Rules are those of katas/partitioning/consistent-hashing/README.md. */
import {
  call,
  close,
  construct,
  defineSpec,
  equal,
  holds,
  notIntegersIn,
  perform,
  type Step,
  stringify,
  system,
  within,
} from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/partitioning/consistent-hashing/stub.ts";
import { sizeCases, precisionCases } from "./cases.ts";
import {
  DEGREES,
  EXAMPLES,
  mixed,
  oddNames,
  PROBES,
  repeating,
  rings,
  seams,
  shares,
} from "./inputs.ts";
import { ModelRing, type Setup } from "./model.ts";
import { FULL, hash } from "./readable-hash.ts";

function fill(ring: Stub.HashRing, nodes: readonly string[], vnodes?: number): Stub.HashRing {
  for (const node of nodes) ring.add(node, vnodes);
  return ring;
}

/** Not `check.model`, because shares are compared with a tolerance. */
function likeModel(setup: Setup): (step: Step, answer: unknown) => void {
  const model = new ModelRing(setup);
  return (step, answer) => {
    const expected = perform(model, step as Step & { method: keyof ModelRing });
    if (step.method === "share") close(answer as number, expected as number, "");
    else equal(answer, expected, "");
  };
}

defineSpec<typeof Stub>("consistent-hashing", ({ HashRing }, check) => {
  const hashRing = system({ HashRing }, (it, setup: Setup) => new it.HashRing({ ...setup, hash }));
  const byTheRules = hashRing.refereedBy(likeModel);

  check.referee(
    "matches-oracle",
    {
      claim: "as nodes come and go, each key belongs to the nearest nodes clockwise",
      rule: [1, 2, 4, 5, 6],
      points: 26,
      runs: 50,
      swarmRuns: 70,
    },
    mixed,
    byTheRules,
  );

  check.referee(
    "history-free",
    {
      claim: "on a crowded ring, earlier changes leave no trace",
      rule: [3, 7],
      points: 15,
      runs: 80,
    },
    mixed.only("add", "remove", "owner", "owners").with({ setup: { space: [10, 7, 24] } }),
    byTheRules,
  );

  check.property(
    "minimal-movement",
    {
      claim: "adding or removing a node moves only its own keys and replicas",
      rule: 8,
      points: 15,
      runs: 40,
    },
    rings,
    ({ setup: { space, vnodes }, nodes, joins, n }) => {
      const ring = fill(new HashRing({ hash, space }), nodes, vnodes);
      const judgeChange = (method: "add" | "remove", node: string): void => {
        const [before, after] = method === "add" ? [n, n + 1] : [n + 1, n];
        const rest = (list: string[]): string[] => list.filter((x) => x !== node).slice(0, n);
        const look = (key: string, count: number) => {
          return { owner: ring.owner(key), list: rest(ring.owners(key, count)) };
        };
        const earlier = PROBES.map((key) => look(key, before));
        ring[method](node, vnodes);
        const [name, at] = [stringify(node), `after ${method}(${stringify(node)})`];
        PROBES.forEach((key, i) => {
          const [is, was] = [look(key, after), earlier[i]!];
          const mayMove = was.owner === node || is.owner === node;
          if (!mayMove) equal(is.owner, was.owner, `owner("${key}") ${at}, against before`);
          const against = `against owners("${key}", ${before}) before, ${name} left out`;
          equal(is.list, was.list, `owners("${key}", ${after}) ${at}, ${against}`);
        });
      };
      judgeChange("add", joins);
      judgeChange("remove", nodes[0]!);
    },
  );

  check.referee(
    "wrap-and-ties",
    {
      claim: "lookups wrap past zero, and nodes on one point come in name order",
      rule: [2, 3, 4],
      points: 10,
      runs: 80,
      cases: sizeCases({ HashRing }),
    },
    seams,
    byTheRules,
  );

  check.referee(
    "shares",
    {
      claim: "a node's share is the fraction of the points that it owns",
      rule: 5,
      points: 10,
      runs: 60,
      cases: precisionCases({ HashRing }),
    },
    shares,
    byTheRules,
  );

  // Shares are Beta(128, 128 (n - 1)) distributed: p < 1e-11 for these 135, which are fixed.
  check.vector(
    "vnodes-level-the-load",
    {
      claim: "the default of 128 virtual nodes gives roughly even shares that sum to 1",
      rule: [1, 5, 9],
      points: 10,
    },
    Array.from({ length: 15 }, (_, i) => ({ nodes: i + 2, hash: `hash32(text, ${i})`, seed: i })),
    ({ nodes, seed }) => {
      const options = { hash: (text: string) => hash32(text, seed) };
      const all = Array.from({ length: nodes }, (_, i) => `node-${i}`);
      const ring = fill(new HashRing(options), all);
      const explicit = fill(new HashRing({ ...options, space: FULL }), all, 128);
      const shares = all.map((node) => {
        const [share, what] = [ring.share(node), `share("${node}") of ${nodes} nodes by default`];
        within(share, 0.45 / nodes, 2 / nodes, what);
        close(share, explicit.share(node), `${what}, against space 2^32 and 128 vnodes`);
        return share;
      });
      const sum = shares.reduce((total, share) => total + share);
      close(sum, 1, "the sum of all shares");
    },
  );

  check.vector(
    "ring-of-degrees",
    {
      claim: "nodes at 100, 200, 300 and 50 degrees own the arcs that end there",
      rule: [1, 2, 4, 5],
      points: 5,
      replaces: "worked-example",
    },
    EXAMPLES,
    ({ nodes, removed, owners, list, degrees }) => {
      const byTable = (text: string): number => {
        holds(
          DEGREES.has(text),
          `a call of hash(${stringify(text)})`,
          "a key or a label",
          "neither",
        );
        return DEGREES.get(text)!;
      };
      const ring = new HashRing({ hash: byTable, space: 360, vnodes: 1 });
      for (const i of nodes) ring.add(`Node_${i}`);
      if (removed !== undefined) ring.remove(`Node_${removed}`);
      owners.forEach((owner, i) => {
        equal(ring.owner(`key_${i + 1}`), `Node_${owner}`, `owner("key_${i + 1}")`);
      });
      const pair = list.map((i) => `Node_${i}`);
      equal(ring.owners("key_2", 2), pair, 'owners("key_2", 2)');
      degrees.forEach((owned, i) => {
        const what = `share("Node_${i}"), which owns ${owned} of 360`;
        close(ring.share(`Node_${i}`), owned / 360, what);
      });
    },
  );

  check.referee(
    "odd-names",
    {
      claim: "any string is a name, and names are ordered by `<`",
      rule: 12,
      points: 3,
      runs: 20,
      polish: true,
    },
    oddNames,
    byTheRules,
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "a ring shares no state with its options, its results or another ring",
      rule: 12,
      points: 3,
      runs: 10,
      polish: true,
    },
    repeating,
    hashRing,
  );

  const badVnodes = notIntegersIn(1, 1_024);
  check.refuses(
    "bad-input",
    {
      claim: "a bad name or number is refused and leaves the ring unchanged",
      rule: 10,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ HashRing }),
      RangeError: [
        ...notIntegersIn(1, FULL).map((space) => construct("HashRing", { hash, space })),
        ...badVnodes.map((vnodes) => construct("HashRing", { hash, vnodes })),
      ],
    },
    {
      given: () => fill(new HashRing({ hash, space: 64 }), ["member@3", "b@9"], 2),
      unchanged: (ring) => ({
        nodes: ring.nodes(),
        share: ring.share("member@3"),
        lists: ["k@0", "k@5", "k@11"].map((key) => ring.owners(key, 4)),
      }),
      RangeError: [
        call("add", ""),
        ...badVnodes.flatMap((vnodes) => [
          call("add", "new@5", vnodes),
          call("add", "member@3", vnodes),
        ]),
        ...notIntegersIn(0, Number.MAX_SAFE_INTEGER).map((count) => call("owners", "k@4", count)),
      ],
      TypeError: [7, null, undefined].map((node) => call("add", node)),
    },
    { given: () => new HashRing({ hash }), RangeError: [call("owners", "on an empty ring", -1)] },
  );
});
