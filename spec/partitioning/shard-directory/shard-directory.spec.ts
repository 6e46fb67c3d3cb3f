/** Properties of `shard-directory`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, defineSpec, notIntegersIn, perform, stringify, system } from "kata/harness";
import type { Script, Step } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/shard-directory/stub.ts";
import { splitCases, planCases, oldRouteCases } from "./cases.ts";
import { judgePlan } from "./balance.ts";
import * as inputs from "./inputs.ts";
import { NaiveDirectory } from "./model.ts";
import { operated, plainly, withPlainErrors } from "./operator.ts";

type Setup = Stub.ShardDirectoryOptions;

const knownLoads = [
  [7, 1, 1],
  [3, 3, 3, 0],
  [1, 2, 2],
  [1, 120],
].map((loads) => fc.constant(inputs.loaded(loads.map((resting) => ({ resting })))));

defineSpec<typeof Stub>("shard-directory", ({ ShardDirectory }, check) => {
  const directory = system({ ShardDirectory }, (it, setup: Setup) =>
    operated(new it.ShardDirectory(structuredClone(setup)), new Set(setup.shards)),
  );
  const likeNaive = directory.against({ ShardDirectory: NaiveDirectory });
  const played = ({ setup, steps }: Script<Setup, Step>): [Stub.ShardDirectory, string[]] => {
    const [made, active] = [new ShardDirectory(structuredClone(setup)), new Set(setup.shards)];
    const operator = operated(made, active);
    for (const step of steps) perform(operator as never, step);
    return [made, [...active]];
  };

  check.model(
    "coverage",
    {
      claim: "a full chunk splits at its middle key",
      rule: [1, 2],
      points: 15,
      runs: 30,
      cases: splitCases({ ShardDirectory }),
    },
    inputs.splits,
    likeNaive,
  );

  check.model(
    "writes-follow-moves",
    { claim: "during a move, writes go to both shards", rule: [3, 4], points: 17, runs: 40 },
    inputs.liveMoves,
    likeNaive,
  );

  check.model(
    "stale-routes",
    {
      claim: "a route is stale if its key has changed owner",
      rule: [5, 6],
      points: 20,
      runs: 40,
      cases: oldRouteCases({ ShardDirectory }),
    },
    inputs.routes,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "any mix matches a naive directory",
      rule: [1, 2, 3, 4, 5, 6, 7],
      points: 15,
      runs: 30,
      swarmRuns: 80,
    },
    inputs.mixed,
    likeNaive,
  );

  check.property(
    "plan-balanced",
    {
      claim: "after these steps, the plan drains and evens out the shards in the fewest moves",
      rule: [7, 8, 9],
      points: 22,
      runs: 120,
      swarmRuns: 66,
      cases: planCases({ ShardDirectory }),
      once: [...knownLoads, ...inputs.leaving],
    },
    fc.oneof(inputs.clusters, inputs.histories),
    (script) => judgePlan(...played(script)),
  );

  check.model(
    "odd-names",
    { claim: "any text is a key or a shard", rule: 11, points: 2, runs: 15, polish: true },
    inputs.oddNames,
    likeNaive,
  );

  // The chunk "" rests on s1, "b" is moving to s2, s3 is draining, and s4 is idle.
  const steps = [
    ...["a", "b", "c"].map((key) => call("insert", key)),
    call("begin", "b", "s2"),
    call("drainShard", "s3"),
  ];
  const setup = { shards: ["s1", "s2", "s3", "s4"], maxChunkKeys: 2 };
  const busy = (): Stub.ShardDirectory => played({ setup, steps })[0];
  const stateOf = (it: Stub.ShardDirectory): unknown => [it.version, it.chunks()];
  check.refuses(
    "bad-calls",
    { claim: "an invalid call is refused and changes nothing", rule: 10, points: 5, polish: true },
    {
      given: () => withPlainErrors(busy()),
      unchanged: stateOf,
      Error: [
        ...["s1", "s3", "s9"].map((to) => call("beginMove", { chunk: "", from: "s1", to })),
        ...["a", "b"].map((chunk) => call("beginMove", { chunk, from: "s1", to: "s4" })),
        call("beginMove", { chunk: "", from: "s2", to: "s4" }),
        ...["", "c"].flatMap((chunk) => [call("commitMove", chunk), call("abortMove", chunk)]),
        call("addShard", "s2"),
        call("drainShard", "s9"),
      ],
    },
    {
      given: busy,
      RangeError: ["s1", "s2"].map((shard) => call("isCurrent", "a", { shard, version: 2 })),
    },
  );

  check.throws(
    "bad-input",
    { claim: "bad options are refused", rule: 10, points: 2, polish: true },
    [
      ...notIntegersIn(2, Infinity).map((maxChunkKeys) => ({ maxChunkKeys })),
      { shards: [] },
      { shards: ["a", "b", "a"] },
    ].map((bad) => {
      const run = (): unknown => new ShardDirectory({ ...setup, ...bad });
      const text = `new ShardDirectory(${stringify({ ...setup, ...bad })})`;
      return "shards" in bad
        ? { call: text, error: "Error", run: () => plainly(run) }
        : { call: text, error: "RangeError", run };
    }),
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only calls change a directory",
      rule: 11,
      points: 2,
      runs: 8,
      swarmRuns: 2,
      polish: true,
    },
    inputs.mixed,
    directory,
  );
});
