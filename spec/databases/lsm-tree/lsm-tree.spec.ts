/** Judges `lsm-tree` by the rules in katas/databases/lsm-tree/README.md. */
import {
  badOptions,
  defineSpec,
  equal,
  notIntegersIn,
  perform,
  type Step,
  system,
  verbatim,
  within,
  withSteps,
} from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/databases/lsm-tree/stub.ts";
import { filterCases } from "./cases.ts";
import { edges, growing, mixed, oddKeys, type Setup, sinkingScripts } from "./inputs.ts";
import { NaiveTree } from "./model.ts";
import { type Io, log, readCost, runLifecycle } from "./referees.ts";
import { type RunEvent, Runs } from "./runs.ts";

/** Distinct keys in no order. */
const keyAt = (i: number): string => `key-${(i * 7_919) % 10_007}`;
/** Even a good hash reaches both ends of its range for some keys. */
const hash = (text: string, seed: number): number =>
  text === "b" ? 2 ** 32 - 1 : text === "c" ? 0 : hash32(text, seed);

defineSpec<typeof Stub>("lsm-tree", ({ LsmTree }, check) => {
  const create = (setup: Setup, runs = new Runs()): Stub.LsmTree =>
    new LsmTree({ ...setup, runs, hash });
  const engine = system(
    { LsmTree },
    (it, setup: Setup) => new it.LsmTree({ ...setup, runs: new Runs(), hash }),
    { ignores: ["put", "delete", "flush", "compact"] },
  );
  const likeMap = engine.against({ LsmTree: NaiveTree });

  /** Answers each step with its I/O. */
  function observed(setup: Setup): (step: Step) => Io {
    const runs = new Runs();
    const tree = create(setup, runs);
    return (step) => {
      const events: RunEvent[] = (runs.events = []);
      perform(tree as never, step);
      const told = events.map((event) => event.call).join(", ") || "no I/O";
      return { ...verbatim(told), events, stored: [...runs.stored.values()] };
    };
  }

  check.model(
    "matches-model",
    { claim: "gets and ranges match a sorted map", rule: [1, 2], points: 26, runs: 35 },
    edges,
    likeMap,
  );

  check.model(
    "no-resurrection",
    { claim: "no compaction brings back an older value", rule: 1, points: 15, runs: 40 },
    sinkingScripts,
    likeMap,
  );

  check.referee(
    "run-lifecycle",
    {
      claim: "runs are made when the memtable is full, stay few, and go only once replaced",
      rule: [3, 4, 5, 7, 8],
      points: 15,
      runs: 12,
    },
    growing,
    { subject: observed, referee: runLifecycle },
  );

  check.vector(
    "write-amplification",
    { claim: "an entry is rewritten only a logarithmic number of times", rule: [5, 6], points: 10 },
    [
      { writes: 1_000, memtableEntries: 10, fanout: 4 },

      { writes: 300, memtableEntries: 1, fanout: 2 },
      { writes: 300, memtableEntries: 1, fanout: 16 },
      { writes: 10_001, memtableEntries: 5_000, fanout: 2 },
    ],
    ({ writes, ...setup }) => {
      const runs = new Runs();
      const events: RunEvent[] = (runs.events = []);
      const tree = create(setup, runs);
      for (let i = 0; i < writes; i += 1) tree.put(keyAt(i), "1");
      const levels = log(writes / setup.memtableEntries, setup.fanout);
      const creates = events.filter((event) => event.call === "create");
      const written = creates.reduce((sum, { entries }) => sum + entries, 0);
      const most = Math.floor(writes * (1 + setup.fanout * (1 + levels)));
      within(written, 0, most, "entries passed to create");
      const mostRuns = Math.floor(setup.fanout * (2 + levels));
      within(Math.max(...creates.map((event) => event.runs)), 1, mostRuns, "the most runs at once");
    },
  );

  // There are at least 2,000 pairs. A filter with a true rate of 2% fails with a chance below 1e-14.
  check.vector(
    "bloom-effect",
    {
      claim: "a lookup of an absent key asks few runs",
      rule: [1, 10],
      points: 15,
      cases: filterCases({ LsmTree }),
    },
    [{ keys: 3_500, memtableEntries: 500, fanout: 4 }],
    ({ keys, ...setup }) => {
      const runs = new Runs();
      const tree = create(setup, runs);
      for (let i = 0; i < keys; i += 1) tree.put(keyAt(i), "1");
      tree.flush();
      for (let i = 0; i < keys; i += 1) equal(tree.get(keyAt(i)), "1", `get("${keyAt(i)}")`);
      equal(tree.range().length, keys, "the length of range()");
      const events: RunEvent[] = (runs.events = []);
      for (let i = 0; i < 2_000; i += 1) tree.get(`${keyAt(i)}x`);
      const what = `calls for 2,000 absent keys and ${runs.stored.size} runs`;
      within(events.length, 0, 100 * runs.stored.size, what);
    },
  );

  check.referee(
    "read-cost",
    {
      claim: "a read asks each run at most once, and stops when it has its answer",
      rule: [4, 9, 11],
      points: 10,
      runs: 14,
    },
    growing,
    { subject: observed, referee: readCost },
  );

  const polish = { points: 3, runs: 8, polish: true };
  check.model("odd-keys", { claim: "any string is a key", rule: 15, ...polish }, oddKeys, likeMap);

  const valid: Setup = { memtableEntries: 2, fanout: 2 };
  const ranges = { memtableEntries: [1, Infinity], fanout: [2, 16] } as const;
  check.throws("bad-input", { claim: "a bad option or limit is refused", rule: 12, ...polish }, [
    ...badOptions("LsmTree", ranges, (bad) => create({ ...valid, ...bad })),
    ...notIntegersIn(0, Infinity).map((limit) => ({
      call: `range("a", "z", ${limit})`,
      error: "RangeError",
      run: () => create(valid).range("a", "z", limit),
    })),
  ]);

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a tree", rule: 13, ...polish, swarmRuns: 8 },
    mixed.with({ reads: { runCount: 4 }, maxSteps: 30 }),
    system({ LsmTree }, (it, setup: Setup) => {
      const runs = new Runs();
      // Another tree's run, which this one must neither read nor remove.
      runs.create([{ key: "a", value: "foreign" }]);
      const tree = new it.LsmTree({ ...setup, runs, hash });
      return withSteps(tree, { runCount: () => runs.stored.size });
    }),
  );
});
