/** Properties of `vector-clocks`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  awkward,
  call,
  defineSpec,
  equal,
  fail,
  FRAGILE_TEXT,
  holds,
  inSwarm,
  stringify,
} from "kata/harness";
import { crdtLaws } from "kata/harness/check";
import type * as Stub from "../../../katas/consensus/vector-clocks/stub.ts";
import { siblingCases } from "./cases.ts";
import { formatHeard, History, pastOf } from "../message-runs/history.ts";
import { nodesOf, runs } from "../message-runs/runs.ts";
import {
  asCrdt,
  crdtSteps,
  replicaRuns,
  replicas,
  siblingReferee,
  throughJson,
} from "./replicas.ts";

type Clock = Stub.VectorClock;

const ODD = ["constructor", "__proto__", "toString"];
const clocksOf = (...nodes: string[]): fc.Arbitrary<Clock> =>
  fc
    .array(
      fc.tuple(
        fc.constantFrom(...nodes),
        inSwarm(fc.constantFrom(1, 0, 2, 10, 2 ** 32), awkward.count(0, 1e15 - 1)),
      ),
      {
        maxLength: 4,
      },
    )
    .map((entries) => Object.fromEntries(entries));
const countsOf = (clock: Clock): Map<string, number> =>
  new Map(Object.entries(clock).filter(([, count]) => count !== 0));
/** Zeros and the order of names are free. */
const normal = (clock: Clock): string =>
  stringify(Object.fromEntries([...countsOf(clock)].toSorted(([a], [b]) => (a < b ? -1 : 1))));

defineSpec<typeof Stub>("vector-clocks", (subject, check) => {
  const { increment, merge, compare, Replica } = subject;

  const judgeClocks = ({ a, b, node }: { a: Clock; b: Clock; node: string }): void => {
    const [left, right] = [countsOf(a), countsOf(b)];
    const pairs = [...left.keys(), ...right.keys()].map(
      (it) => [it, left.get(it) ?? 0, right.get(it) ?? 0] as const,
    );
    const same = (actual: Clock, expected: Clock, what: string): void =>
      holds(normal(actual) === normal(expected), what, normal(expected), normal(actual));
    const raised = { ...a, [node]: (left.get(node) ?? 0) + 1 };
    same(increment({ ...a }, node), raised, "increment(a, node)");
    const highest = Object.fromEntries(pairs.map(([it, x, y]) => [it, Math.max(x, y)]));
    same(merge({ ...a }, { ...b }), highest, "merge(a, b)");
    const [isBehind, isAhead] = [pairs.some(([, x, y]) => x < y), pairs.some(([, x, y]) => x > y)];
    const order = ["equal", "before", "after", "concurrent"][
      Number(isBehind) + 2 * Number(isAhead)
    ];
    equal(compare({ ...a }, { ...b }), order, "compare(a, b)");
  };
  const pairsOf = (...nodes: string[]) =>
    fc.record({ a: clocksOf(...nodes), b: clocksOf(...nodes), node: fc.constantFrom(...nodes) });
  const wide = Object.fromEntries(Array.from({ length: 300 }, (_, i) => [`n${i}`, 1e15 - 1]));

  check.property(
    "entry-by-entry",
    {
      claim: "clocks are raised, merged and compared entry by entry",
      rule: [1, 2],
      points: 15,
      runs: 50,
      once: [
        fc.constant({ a: { a: 1 }, b: { a: 1, b: 0 }, node: "a" }),
        fc.constant({ a: wide, b: { ...wide, n299: 1e15 }, node: "n0" }),
      ],
    },
    pairsOf("a", "b", "A"),
    judgeClocks,
  );

  check.referee(
    "order-is-causality",
    {
      claim: "a clock is before another exactly if its event happened before",
      rule: [1, 2],
      points: 15,
      runs: 30,
    },
    runs({
      detail: fc.constant(undefined),
      describe: ({ node, heard }) =>
        heard ? `${node} merges the clock of ${heard}, and increments` : `${node} increments`,
    }),
    {
      subject: () => {
        const nodeOf = nodesOf((): { clock: Clock } => ({ clock: {} }));
        const clocks = new Map<string, Clock>();
        return ({ id, node, heard }) => {
          const own = nodeOf(node);
          if (heard) own.clock = merge({ ...own.clock }, { ...clocks.get(heard) });
          own.clock = increment({ ...own.clock }, node);
          clocks.set(id, own.clock);
          return own.clock;
        };
      },
      referee: () => {
        const history = new History<Clock>();
        return (event, clock) => {
          const entry = history.add(event, clock);
          const past = pastOf(entry);
          for (const other of history.entries.slice(0, -1)) {
            const expected = past.has(other) ? "before" : "concurrent";
            const actual = compare({ ...other.answer }, { ...clock });
            if (actual === expected) continue;
            const { text } = call("compare", other.answer, clock);
            const what = `${formatHeard(entry)}. For ${other.id} and ${entry.id}, ${text}`;
            fail(what, stringify(expected), stringify(actual));
          }
        };
      },
    },
  );

  const siblings = { subject: () => replicas(subject), referee: siblingReferee };
  check.referee(
    "one-replica",
    {
      claim: "a put replaces exactly the writes that its writer had read",
      rule: [3, 4],
      points: 20,
      runs: 30,
    },
    replicaRuns(["put"], { nodes: ["a"] }),
    siblings,
  );

  check.referee(
    "foreign-context",
    {
      claim: "a write that is replaced before it arrives never shows",
      rule: [4, 5, 6],
      points: 15,
      runs: 25,
    },
    replicaRuns(["put", "absorb"]),
    siblings,
  );

  check.referee(
    "exact-siblings",
    {
      claim: "a replica shows the writes that it has heard of and nobody has replaced",
      rule: [3, 5],
      points: 16,
      runs: 25,
      cases: siblingCases(subject),
      once: [replicaRuns(["absorb", "put"], { values: ["", FRAGILE_TEXT], length: 60 })],
    },
    replicaRuns(["absorb", "absorb", "absorb", "put"]),
    siblings,
  );

  check.property(
    "merge-laws",
    {
      claim: "states can be absorbed in any order, any number of times",
      rule: 5,
      points: 5,
      runs: 6,
    },
    crdtSteps,
    (steps) => {
      const broken = crdtLaws(asCrdt(subject), steps);
      if (broken)
        fail(`${broken.law}: ${broken.what}`, stringify(broken.left), stringify(broken.right));
    },
  );

  check.vector(
    "many-siblings",
    {
      claim: "any number of siblings is kept, until one put replaces them",
      rule: [3, 4, 5],
      points: 5,
    },
    [{ putsWithAnEmptyContext: 1_100 }],
    ({ putsWithAnEmptyContext: puts }) => {
      const [a, b] = [new Replica("a"), new Replica("b")];
      a.absorb(throughJson(b.state()));
      equal(a.get().values, [], "the values of a new replica that has absorbed another");
      for (let i = 0; i < puts; i += 1) a.put(`v${i}`, {});
      equal(a.get().values.length, puts, "the number of values, as no put had read another");
      b.absorb(throughJson(a.state()));
      equal(b.get().values.length, puts, "the number of values at b, after it absorbs a");
      for (let i = 0; i < puts; i += 1) a.put(`w${i}`, throughJson(a.get().context));
      b.absorb(throughJson(a.state()));
      equal(
        b.get().values,
        [`w${puts - 1}`],
        "the values at b, after as many puts with a fresh context at a and another absorb",
      );
    },
  );

  check.property(
    "odd-names",
    { claim: "no node name is special", rule: 7, points: 3, runs: 30, polish: true },
    pairsOf(...ODD),
    judgeClocks,
  );

  check.referee(
    "odd-replicas",
    { claim: "no replica's name is special", rule: 7, points: 1, runs: 8, polish: true },
    replicaRuns(["absorb", "put"], { nodes: ODD }),
    siblings,
  );

  check.property(
    "keeps-arguments",
    {
      claim: "the functions leave their arguments alone",
      rule: 7,
      points: 2,
      runs: 30,
      polish: true,
    },
    pairsOf("a", "b"),
    ({ a, b, node }) => {
      const [left, right] = [{ ...a }, { ...b }];
      increment(left, node);
      merge(left, right);
      compare(left, right);
      equal([left, right], [a, b], "a and b, after increment, merge and compare");
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a replica", rule: 7, points: 3, runs: 8, polish: true },
    replicaRuns(["absorb", "put"], { length: 12 }),
    { exports: { Replica }, subject: replicas },
  );
});
