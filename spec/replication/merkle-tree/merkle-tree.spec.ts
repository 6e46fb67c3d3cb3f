/** Judges `merkle-tree` by the rules in katas/replication/merkle-tree/README.md. */
import fc from "fast-check";
import {
  call,
  CallCounter,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  perform,
  verbatim,
  within,
} from "kata/harness";
import { sha256 } from "kata/kit";
import type * as Stub from "../../../katas/replication/merkle-tree/stub.ts";
import { diffCases } from "./cases.ts";
import {
  largeReplicas,
  leafLists,
  longLeaves,
  LOOKALIKES,
  numberedLeaves,
  ODD_LOOKALIKES,
  oddReplicas,
  overlappingLeaves,
  published,
  reads,
  replicas,
  ROOTS,
  SIZES,
  steps,
} from "./inputs.ts";
import { bucketOf, differences, hash, hex, Rfc9162 } from "./model.ts";
import type { Replicas, Step } from "./model.ts";
import { EDITS, judgeTampering, ODD_EDITS, tamperings } from "./proof-edits.ts";
import { readerOf } from "./reader.ts";

defineSpec<typeof Stub>("merkle-tree", (subject, check) => {
  const { MerkleTree, MerkleMap, verifyInclusion, differingBuckets } = subject;

  const mapOf = (depth: number, calls: readonly Step[] = []): Stub.MerkleMap => {
    const map = new MerkleMap({ depth, hash, sha256 });
    for (const step of calls) perform(map, step);
    return map;
  };
  const summariesOf = ({ depth, common, mine, theirs }: Replicas): [Stub.Summary, Stub.Summary] => [
    mapOf(depth, [...common, ...mine]).summary(),
    mapOf(depth, [...common, ...theirs]).summary(),
  ];

  check.property(
    "rfc-roots",
    {
      claim: "the root is the RFC 9162 tree hash, computed with 2n - 1 hashes",
      rule: [1, 8],
      points: 17,
      runs: 12,
      examples: published,
      once: [fc.constant(numberedLeaves(259)), overlappingLeaves],
    },
    leafLists(0, 33),
    (leaves) => {
      const size = leaves.length;
      const expected = ROOTS[published.indexOf(leaves)] ?? hex(new Rfc9162(leaves).root);
      const hashes = new CallCounter();
      const tree = new MerkleTree([...leaves], hashes.watch(sha256));
      equal(hex(tree.root), expected, `root of ${size} leaves`);
      equal(tree.size, size, "size");
      if (size > 0) equal(hashes.total, 2 * size - 1, `SHA-256 calls for ${size} leaves`);
    },
  );

  check.property(
    "proofs-verify",
    {
      claim: "every leaf's proof is its RFC 9162 path, needs no rebuild, and verifies",
      rule: [2, 3, 8],
      points: 18,
      runs: 4,
      examples: SIZES.map(numberedLeaves),
      once: [longLeaves],
    },
    leafLists(1, 40),
    (leaves) => {
      const [model, hashes] = [new Rfc9162(leaves), new CallCounter()];
      const tree = new MerkleTree([...leaves], hashes.watch(sha256));
      const [root, size] = [tree.root, leaves.length];
      for (const [index, leaf] of leaves.entries()) {
        const [path, before] = [model.path(index), hashes.total];
        const proof = tree.proof(index);
        const what = `proof(${index}) of ${size} leaves`;
        const limit = Math.ceil(Math.log2(size)) + 1;
        within(hashes.total - before, 0, limit, `SHA-256 calls for ${what}`);
        equal(proof.map(hex), path.map(hex), what);
        equal(
          verifyInclusion(root, leaf, index, size, proof, sha256),
          true,
          `verifyInclusion of ${what}`,
        );
      }
    },
  );

  check.property(
    "proofs-reject",
    {
      claim: "verifyInclusion returns false exactly when tampering has made a proof invalid",
      rule: [1, 3],
      points: 16,
      runs: 200,
    },
    tamperings(EDITS),
    (tampering) => judgeTampering(subject, tampering),
  );

  check.property(
    "odd-proofs",
    {
      claim: "odd numbers and lengths do not fool verifyInclusion, and arguments stay as they are",
      rule: [4, 11],
      points: 3,
      runs: 70,
      polish: true,
    },
    tamperings(ODD_EDITS),
    (tampering) => {
      judgeTampering(subject, tampering);
      const leaves = numberedLeaves(3);
      const tree = new MerkleTree(leaves, sha256);
      equal(leaves, numberedLeaves(3), "the caller's leaves after building a tree");
      const proof = tree.proof(0);
      verifyInclusion(tree.root, leaves[0]!, 0, 3, proof, sha256);
      equal(proof.length, 2, "the length of a proof after verifyInclusion");
    },
  );

  check.property(
    "map-history-free",
    {
      claim: "a map's digests depend only on its current contents, not on how it got there",
      rule: 5,
      points: 13,
      runs: 40,
    },
    fc.record({ depth: fc.nat(4), steps: steps(25), readsRootAfterEach: fc.boolean() }),
    ({ depth, steps, readsRootAfterEach }) => {
      const [map, contents] = [mapOf(depth), new Map<string, string>()];
      const summary = map.summary();
      equal(summary.depth, depth, "depth of the summary");
      for (const step of steps) {
        const [actual, expected] = [perform(map, step), perform(contents, step)];
        if (step.method === "delete") equal(actual, expected, step.text);
        if (readsRootAfterEach) summary.digest(0, 0);
      }
      const reversed = [...contents].map((pair) => call("set", ...pair)).toReversed();
      const fresh = mapOf(depth, reversed).summary();
      for (let level = 0; level <= depth; level += 1) {
        for (let index = 0; index < 2 ** level; index += 1) {
          const what = `digest(${level}, ${index}), compared with a new map of the same pairs`;
          equal(hex(summary.digest(level, index)), hex(fresh.digest(level, index)), what);
        }
      }
    },
  );

  const judgeDiff = (pair: Replicas): void => {
    const [mine, theirs] = summariesOf(pair);
    equal(differingBuckets(mine, theirs), differences(pair), "differingBuckets(mine, theirs)");
    equal(differingBuckets(theirs, mine), differences(pair), "differingBuckets(theirs, mine)");
  };

  check.property(
    "diff-exact",
    {
      claim: "differingBuckets returns exactly the buckets whose contents differ",
      rule: [5, 6],
      points: 13,
      runs: 20,
      cases: diffCases(subject),
      examples: LOOKALIKES,
      once: largeReplicas,
    },
    replicas,
    judgeDiff,
  );

  check.property(
    "odd-strings",
    {
      claim: "no separator or name makes different maps look alike",
      rule: 7,
      points: 3,
      runs: 5,
      examples: ODD_LOOKALIKES,
      polish: true,
    },
    oddReplicas,
    judgeDiff,
  );

  check.property(
    "diff-reads",
    {
      claim: "a diff reads digests only along the paths to differing buckets",
      rule: 6,
      points: 6,
      runs: 30,
      replaces: "diff-cost",
    },
    replicas,
    (pair) => {
      const { depth } = pair;
      const counters = [new CallCounter(), new CallCounter()];
      const [mine, theirs] = summariesOf(pair).map((summary, side) => ({
        depth,
        digest: counters[side]!.watch(summary.digest.bind(summary)),
      }));
      differingBuckets(mine!, theirs!);
      const d = differences(pair).length;
      const what = `digest calls at depth ${depth} with ${d} differing buckets`;
      for (const { total } of counters) within(total, d === 0 ? 1 : 0, 1 + 2 * depth * d, what);
    },
  );

  check.property(
    "update-hashes",
    {
      claim: "a change rehashes only its bucket and the path above it",
      rule: 8,
      points: 6,
      runs: 20,
    },
    fc.record({ depth: fc.nat(12), steps: steps(15) }),
    ({ depth, steps }) => {
      const [hashes, contents] = [new CallCounter(), new Map<string, string>()];
      const map = new MerkleMap({ depth, hash, sha256: hashes.watch(sha256) });
      map.summary().digest(0, 0);
      within(hashes.total, 0, 2 ** (depth + 1), "SHA-256 calls for an empty map and its root");
      for (const step of steps) {
        const bucket = bucketOf(step.args[0] as string, depth);
        const countKeys = (): number =>
          [...contents.keys()].filter((key) => bucketOf(key, depth) === bucket).length;
        const [before, keysBefore] = [hashes.total, countKeys()];
        perform(contents, step);
        perform(map, step);
        map.summary().digest(0, 0);
        const limit = depth + 1 + Math.max(keysBefore, countKeys());
        within(hashes.total - before, 0, limit, `SHA-256 calls for ${step.text} and the next root`);
      }
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "changing the leaves or a returned array affects no later answer",
      rule: 4,
      points: 3,
      runs: 3,
      polish: true,
    },
    reads,
    readerOf(subject),
  );

  const diffOfDepths = (a: number, b: number): number[] =>
    differingBuckets(mapOf(a).summary(), mapOf(b).summary());
  check.refuses(
    "bad-input",
    {
      claim: "an invalid index, level or depth, or a diff of unequal depths, is a RangeError",
      rule: 10,
      points: 2,
      polish: true,
    },
    {
      given: () => new MerkleTree(numberedLeaves(5), sha256),
      RangeError: notIntegersIn(0, 4).map((index) => call("proof", index)),
    },
    {
      given: () => mapOf(2).summary(),
      RangeError: [
        ...notIntegersIn(0, 2).map((level) => call("digest", level, 0)),
        ...notIntegersIn(0, 3).map((index) => call("digest", 2, index)),
        call("digest", 1, 2),
      ],
    },
    {
      given: () => ({ MerkleMap, diffOfDepths }),
      RangeError: [
        ...notIntegersIn(0, 16).map((depth) => ({
          ...construct("MerkleMap", { depth, hash, sha256 }),
          ...verbatim(`new MerkleMap({ depth: ${depth}, hash, sha256 })`),
        })),
        call("diffOfDepths", 1, 2),
        call("diffOfDepths", 2, 1),
      ],
    },
  );
});
