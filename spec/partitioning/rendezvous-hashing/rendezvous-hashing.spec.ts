/** Judges `rendezvous-hashing`. Rules are those of katas/partitioning/rendezvous-hashing/README.md. */
import fc from "fast-check";
import {
  call,
  CallCounter,
  defineSpec,
  equal,
  notIntegersIn,
  stringify,
  system,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/partitioning/rendezvous-hashing/stub.ts";
import { nearTieCases, weightCases, longKeyCases } from "./cases.ts";
import { countAgreements, countPicks } from "./count-picks.ts";
import {
  askedKeys,
  hashes,
  HASHES,
  EXTREMES,
  LOOKALIKES,
  members,
  mixed,
  oddNames,
  repeating,
  type Setup,
  seeded,
  SIZES,
  weights,
  type Member,
} from "./inputs.ts";
import { againstFresh } from "./referee.ts";

defineSpec<typeof Stub>("rendezvous-hashing", ({ Rendezvous }, check) => {
  const build = (hash: (text: string) => number, list: Iterable<Member>): Stub.Rendezvous => {
    const built = new Rendezvous({ hash });
    for (const [node, weight] of list) built.set(node, weight);
    return built;
  };
  const without = (list: readonly string[], node: string) => list.filter((name) => name !== node);

  const servers = system(
    { Rendezvous },
    (it, { hash, caller }: Setup) => {
      const options = { hash: HASHES[hash] };
      const made = new it.Rendezvous(options);
      if (caller === "replaces options.hash") options.hash = () => 1;
      return made;
    },
    { ignores: ["set"] },
  );
  const likeFresh = servers.refereedBy((setup) => againstFresh(build, setup));

  check.referee(
    "ranking-laws",
    {
      claim: "after any changes, rank and pick agree with each other and with a fresh instance",
      rule: [1, 2, 3, 7],
      points: 20,
      runs: 30,
      cases: nearTieCases({ Rendezvous }),
    },
    mixed,
    likeFresh,
  );

  check.property(
    "minimal-disruption",
    {
      claim: "removing a node and adding it back never reorders the others",
      rule: 4,
      points: 15,
      runs: 40,
    },
    fc.record({ hash: hashes, nodes: members, key: askedKeys }),
    ({ hash, nodes, key }) => {
      const subject = build(HASHES[hash], nodes);
      const before = subject.rank(key);
      const picked = subject.pick(key);
      for (const [node, weight] of nodes) {
        const [name, rank] = [stringify(node), `rank(${stringify(key)})`];
        subject.remove(node);
        const rest = without(before, node);
        equal(subject.rank(key), rest, `${rank} after remove(${name}), from ${stringify(before)}`);
        equal(subject.pick(key), rest[0], `pick(${stringify(key)}) after remove(${name})`);
        subject.set(node, weight);
        equal(subject.rank(key), before, `${rank} after ${name} came back`);
        equal(subject.pick(key), picked, `pick(${stringify(key)}) after ${name} came back`);
      }
    },
  );

  check.property(
    "weight-moves-one",
    {
      claim: "changing a weight moves only that node, and scaling all weights moves none",
      rule: 5,
      points: 12,
      runs: 80,
      cases: weightCases({ Rendezvous }),
    },
    fc.record({
      hash: hashes,
      nodes: members,
      weight: weights,
      factor: fc.constantFrom(2, 4, 0.5),
      key: askedKeys,
    }),
    ({ hash, nodes, weight, factor, key }) => {
      const rank = `rank(${stringify(key)})`;
      const subject = build(HASHES[hash], nodes);
      const before = subject.rank(key);
      const [node, old] = nodes[0]!;
      subject.set(node, weight);
      const after = subject.rank(key);
      const what = `${rank} after ${stringify(node)} went from ${old} to ${weight}`;
      const rest = without(before, node);
      equal(without(after, node), rest, `the others in ${what}`);
      const [was, is] = [before.indexOf(node), after.indexOf(node)];
      const least = weight > old ? 0 : was;
      const most = weight < old ? rest.length : was;
      within(is, least, most, `the index of ${stringify(node)}, ${was} before, in ${what}`);

      const scaled = nodes.map(([name, own]): Member => [name, own * factor]);
      const inRange = scaled.every(([, own]) => own >= 1 / 16 && own <= 1_024);
      if (!inRange) return;
      const against = `${rank} of ${stringify(scaled)}, against ${stringify(nodes)}`;
      equal(build(HASHES[hash], scaled).rank(key), before, against);
    },
  );

  // Independent fair coins: 7.1 standard deviations, each side below 2e-12. Confused pairs agree
  // about 1,333 times; confused keys or nodes almost never.
  check.vector(
    "separate-pairs",
    {
      claim: "names and keys that look alike, alone or concatenated, score independently",
      rule: 8,
      points: 5,
      polish: true,
    },
    LOOKALIKES,
    ({ nodes: own, keys: asked }) => {
      const subject = new Rendezvous({ hash: seeded(5) });
      for (const node of own) subject.set(node);
      const agree = countAgreements(subject, own, asked);
      const [first, second] = asked.map(
        (key, i) => `pick(${stringify(key)}) is ${stringify(own[i])}`,
      );
      const what = `for how many i < 2,000 both or neither hold: ${first}, ${second}`;
      within(agree, 840, 1_160, what);
    },
  );

  check.vector(
    "edge-cases",
    { claim: "ties go by name even at extreme hashes and weights", rule: [1, 2, 7], points: 5 },
    EXTREMES,
    ({ hash, weight, nodes: names }) => {
      const subject = build(
        () => hash,
        names.map((name): Member => [name, weight]),
      );
      const tied = names.toSorted();
      equal(subject.rank("k"), tied, 'rank("k")');
      equal(subject.rank("k", 2), tied.slice(0, 2), 'rank("k", 2)');
      equal(subject.pick("k"), tied[0], 'pick("k")');
      equal(subject.remove("a"), names.includes("a"), 'remove("a")');
      equal(subject.rank("k"), without(tied, "a"), 'rank("k") after remove("a")');
      equal(subject.pick("k"), without(tied, "a")[0], 'pick("k") after remove("a")');
    },
  );

  check.vector(
    "hash-calls",
    { claim: "a query over n nodes calls hash at most n + 1 times", rule: 10, points: 5 },
    SIZES,
    ({ nodes: n }) => {
      const counter = new CallCounter();
      const hash = counter.watch(HASHES.good);
      const own = Array.from({ length: n }, (_, i): Member => [`node-${i}`, 1 + (i % 3)]);
      const subject = build(hash, own);
      const judge = (query: string, ask: () => unknown): void => {
        const before = counter.total;
        ask();
        within(counter.total - before, 0, n + 1, `calls of hash in ${query} of ${n} nodes`);
      };
      judge('pick("k")', () => subject.pick("k"));
      judge('rank("k")', () => subject.rank("k"));
      judge('rank("k", 1)', () => subject.rank("k", 1));
    },
  );

  check.referee(
    "odd-names",
    {
      claim: "rankings hold for any names, the smallest weight, and options that change later",
      rule: 12,
      points: 3,
      runs: 10,
      polish: true,
      cases: longKeyCases({ Rendezvous }),
    },
    oddNames,
    likeFresh,
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "an instance shares no state with its results or another instance",
      rule: 12,
      points: 2,
      runs: 6,
      polish: true,
    },
    repeating,
    servers,
  );

  check.refuses(
    "bad-arguments",
    {
      claim: "a bad name, weight or count is refused and changes nothing",
      rule: 9,
      points: 3,
      polish: true,
      replaces: "bad-input",
    },
    {
      given: () => build(HASHES.good, Object.entries({ a: 1, b: 2 })),
      unchanged: (subject) => ({
        nodes: subject.nodes(),
        ranks: ["0", "1", "2"].map((key) => subject.rank(key)),
      }),
      RangeError: [
        ...[0, -0, -1, 1_000_001, NaN, Infinity, -Infinity].flatMap((weight) => [
          call("set", "new", weight),
          call("set", "b", weight),
        ]),
        call("set", ""),
        ...notIntegersIn(0, Number.MAX_SAFE_INTEGER).map((count) => call("rank", "k", count)),
      ],
      TypeError: [7, null, undefined].map((node) => call("set", node)),
    },
    { given: () => build(HASHES.good, []), RangeError: [call("rank", "without nodes", -1)] },
  );

  const spread = (keyCount: number, seed: number, own: readonly number[]): number[] =>
    countPicks(new Rendezvous({ hash: seeded(seed) }), own, keyCount);

  // Binomial, 8.2 standard deviations: 20 sides, each below 1e-15.
  check.vector(
    "even-spread",
    {
      claim: "nodes of equal weight get about the same number of keys",
      rule: 6,
      points: 15,
    },
    [{ seed: 1 }],
    ({ seed }) => {
      const counts = spread(60_000, seed, Array<number>(10).fill(1));
      for (const [i, count] of counts.entries()) {
        within(count, 5_400, 6_600, `how many of 60,000 keys n${i} of 10 equal nodes has`);
      }
    },
  );

  // The smallest share is 1/11.5 of the keys: 8 standard deviations, each side below 1e-14.
  check.vector(
    "weighted-spread",
    { claim: "a node gets keys in proportion to its weight", rule: 6, points: 15 },
    [
      { seed: 3, weights: [1, 2, 3, 1.5] },
      { seed: 4, weights: [3, 1, 1, 2, 2.5, 1, 1] },
    ],
    ({ seed, weights: own }) => {
      const sum = own.reduce((total, weight) => total + weight);
      for (const [i, count] of spread(30_000, seed, own).entries()) {
        const ideal = (30_000 * own[i]!) / sum;
        const [least, most] = [Math.ceil(0.85 * ideal), Math.floor(1.15 * ideal)];
        const what = `how many of 30,000 keys n${i} of weight ${own[i]} has`;
        within(count, least, most, what);
      }
    },
  );
});
