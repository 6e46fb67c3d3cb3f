/** Judges `data-fetch-cache` by the rules in katas/caching/data-fetch-cache/README.md. */
import fc from "fast-check";
import { arg, call, construct, defineSpec, type Step, stringify } from "kata/harness";
import { asyncSystem, event, timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/caching/data-fetch-cache/stub.ts";
import { crowdCases } from "./cases.ts";
import { NaiveCache } from "./model.ts";

interface Setup {
  staleMs: number;
}

const key = arg.key(["a", "b"]);
const mixed = timelines<Setup>({
  setup: { staleMs: arg.integer(0, 2 ** 40, [100, 1]) },
  writes: { mutate: [4, key, arg.value()], invalidate: [2, key] },
  reads: { read: [6, key] },
  ports: { load: { results: arg.optional(arg.value()) }, save: {} },
  waitsMs: [100, 99, 1],
});

const read = call("read", "a");
const loaded = [read, event.resolve("load")];
const ends = [event.resolve, event.reject];
const story = (...steps: Step[]): { setup: Setup; steps: Step[] } => ({
  setup: { staleMs: 100 },
  steps: [...steps, read],
});
const aging = [1, undefined].map((value) =>
  story(
    read,
    event.wait(50),
    event.resolve("load", 0, value),
    event.wait(99),
    read,
    event.wait(1),
    read,
    event.reject("load"),
  ),
);
const lateLoads = ends.flatMap((end) => [
  story(read, call("invalidate", "a"), read, end("load"), read, event.resolve("load")),
  story(read, call("mutate", "a", 1), end("save"), event.resolve("load")),
]);
/** Three edits, which end in every order and with every outcome. */
const endings = [[0, 1, 2], [0, 1], [0]].reduce<Step[][]>(
  (paths, picks) =>
    paths.flatMap((path) =>
      picks.flatMap((pick) => ends.map((end) => [...path, read, end("save", pick)])),
    ),
  [[]],
);
const overlaps = [
  [1, 2, 3],
  [1, undefined, 1],
].flatMap((values) =>
  endings.map((path) =>
    story(...loaded, ...values.map((value) => call("mutate", "a", value)), ...path),
  ),
);
/** A reload brings a value that looks like none. */
const emptied = [undefined, null, 0].map((value) =>
  story(...loaded, event.wait(100), read, event.resolve("load", 0, value)),
);

defineSpec<typeof Stub>("data-fetch-cache", ({ QueryCache }, check) => {
  const [quiet, watched] = [false, true].map((logsChanges) =>
    asyncSystem(
      { QueryCache },
      (it, setup: Setup, t) =>
        new it.QueryCache<unknown>({
          ...setup,
          clock: t.clock,
          load: t.port("load"),
          save: t.port("save"),
          onChange: (name, value) => {
            if (logsChanges) t.log(`onChange(${stringify(name)}, ${stringify(value)})`);
          },
        }),
      { ignores: ["mutate", "invalidate"] },
    ),
  );
  const likeNaive = quiet!.against({ QueryCache: NaiveCache });

  check.timeline(
    "stale-while-revalidate",
    {
      claim: "a read answers at once, and one load refreshes stale data",
      rule: [1, 2],
      points: 23,
      runs: 25,
    },
    mixed.only("read", "invalidate").with({ stories: [...aging, ...emptied] }),
    likeNaive,
  );
  check.timeline(
    "late-loads",
    {
      claim: "a load that began before an edit or invalidation has no effect",
      rule: [3, 4],
      points: 23,
      runs: 10,
    },
    mixed.with({ stories: lateLoads }),
    likeNaive,
  );
  check.timeline(
    "overlapping-edits",
    {
      claim: "the newest edit that has not failed is visible",
      rule: [1, 4, 5],
      points: 27,
      runs: 20,
      cases: crowdCases({ QueryCache }),
    },
    mixed.only("mutate", "read").with({ stories: overlaps }),
    likeNaive,
  );
  check.timeline(
    "matches-model",
    {
      claim: "the screen is told of each change of the visible value, and of nothing else",
      rule: [2, 5, 6],
      points: 18,
      runs: 30,
    },
    mixed,
    watched!.against({ QueryCache: NaiveCache }),
  );
  check.timeline(
    "odd-keys",
    { claim: "any string is a key", rule: 8, points: 3, runs: 15, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  const idle = async (): Promise<void> => {};
  check.refuses(
    "bad-input",
    { claim: "a bad staleMs is a RangeError", rule: 8, points: 3, polish: true },
    {
      given: () => ({ QueryCache }),
      RangeError: [-1, 0.5, Number.NaN].map((staleMs) =>
        construct("QueryCache", {
          staleMs,
          clock: { now: () => 0 },
          load: idle,
          save: idle,
          onChange: idle,
        }),
      ),
    },
  );
  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a cache", rule: 8, points: 3, runs: 20, polish: true },
    fc.oneof(fc.constantFrom(...aging), mixed.with({ maxSteps: 10 })),
    quiet!,
  );
});
