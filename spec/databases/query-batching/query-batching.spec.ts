/** Judges `query-batching` by the rules in its README.md. */
import fc from "fast-check";
import { arg, badOptions, defineSpec, equal, holds } from "kata/harness";
import { asyncSystem, leavesNothing, play } from "kata/harness/async";
import type * as Stub from "../../../katas/databases/query-batching/stub.ts";
import { valueCases } from "./cases.ts";
import {
  badAnswers,
  failures,
  lateAnswers,
  lookalikes,
  many,
  mixed,
  PARTIAL,
  values,
} from "./inputs.ts";
import { openLoader } from "./loader.ts";
import { NaiveLoader } from "./model.ts";

type Caller = { maxBatchSize: number; caller: string; batches: string[][] };

defineSpec<typeof Stub>("query-batching", ({ BatchLoader }, check) => {
  const likeNaive = asyncSystem({ BatchLoader }, openLoader).against(
    { BatchLoader: NaiveLoader },
    leavesNothing,
  );

  check.timeline(
    "batch-plan",
    { claim: "each batch has the right keys and time", rule: [1, 2, 3, 4], points: 22, runs: 30 },
    mixed,
    likeNaive,
  );

  check.timeline(
    "answers-right-key",
    {
      claim: "each key gets its own value, however batches end",
      rule: 4,
      points: 15,
      runs: 20,
      cases: valueCases({ BatchLoader }),
    },
    values,
    likeNaive,
  );

  check.timeline(
    "partial-errors",
    { claim: "an Error fails only its key, and is not cached", rule: [5, 6], points: 10, runs: 30 },
    mixed.only("load").with({ ports: { batch: { results: arg.optional(PARTIAL), weight: 8 } } }),
    likeNaive,
  );

  check.timeline(
    "batch-failure",
    { claim: "a failed batch rejects its loads and no others", rule: [5, 6], points: 10, runs: 20 },
    failures,
    likeNaive,
  );

  check.timeline(
    "clear-and-prime",
    { claim: "no late answer undoes a clear or a prime", rule: [6, 7, 8], points: 15, runs: 20 },
    mixed.with({ stories: lateAnswers }),
    likeNaive,
  );

  check.timeline(
    "no-cache-mode",
    { claim: "without the cache, only a batch shares keys", rule: 9, points: 5, runs: 30 },
    mixed.with({ setup: { cache: [false], windowMs: [5] } }),
    likeNaive,
  );

  check.timeline(
    "load-many",
    { claim: "loadMany has a value or an Error for each key", rule: 10, points: 5, runs: 25 },
    many,
    likeNaive,
  );

  const callsBack = async ({ maxBatchSize, caller, batches }: Caller): Promise<void> => {
    const sent: string[][] = [];
    await play(async ({ scheduler, calls }) => {
      const loadB = (): void => void calls.start('load("b")', () => loader.load("b"));
      const loader: Stub.BatchLoader<string, string> = new BatchLoader({
        scheduler,
        maxBatchSize,
        batch: async (keys) => {
          if (sent.push([...keys]) > 1) return keys;
          if (caller.startsWith("retries")) return [new Error("try again")];
          if (caller.startsWith("batch")) loadB();
          return keys;
        },
      });
      void calls.start('load("a")', () => loader.load("a").catch(() => loader.load("a")));
      if (!caller.startsWith("awaits")) return;
      for (let i = 0; i < 20; i += 1) await Promise.resolve();
      loadB();
    });
    equal(sent, batches, "the batches");
  };

  check.vector(
    "reentrancy",
    { claim: "a load from a promise callback joins the right batch", rule: [1, 6], points: 5 },
    [
      { maxBatchSize: 1, caller: 'retries "a" as soon as it fails', batches: [["a"], ["a"]] },
      { maxBatchSize: 2, caller: 'retries "a" as soon as it fails', batches: [["a"], ["a"]] },
      { maxBatchSize: 3, caller: 'awaits 20 times, then loads "b"', batches: [["a", "b"]] },
    ],
    callsBack,
  );

  check.vector(
    "load-from-batch",
    { claim: "a key that batch loads opens a new window", rule: 14, points: 2, polish: true },
    [1, 2].map((n) => ({ maxBatchSize: n, caller: 'batch loads "b"', batches: [["a"], ["b"]] })),
    callsBack,
  );

  check.timeline(
    "odd-keys",
    { claim: "keys compare as in a Map", rule: 14, points: 2, runs: 1, polish: true },
    fc.constant(lookalikes),
    likeNaive,
  );

  check.timeline(
    "bad-answers",
    { claim: "a malformed answer is a TypeError", rule: 11, points: 3, runs: 10, polish: true },
    badAnswers,
    likeNaive,
  );

  const idle = { after: () => () => undefined };
  check.throws(
    "bad-input",
    { claim: "a bad option is refused", rule: 11, points: 3, polish: true },
    badOptions(
      "BatchLoader",
      { windowMs: [0, Infinity], maxBatchSize: [1, Infinity] },
      (bad) => new BatchLoader({ scheduler: idle, batch: async () => [], ...bad }),
    ),
  );

  check.vector(
    "rude-caller",
    { claim: "only calls change a loader", rule: 12, points: 3, polish: true },
    ["changes its options and arrays, and primes a second loader"],
    async () => {
      await play(async ({ scheduler, idle: settle, calls }) => {
        const [a, b] = [{ id: 1 }, { id: 1 }];
        const sent: object[][] = [];
        const batch = async (keys: readonly object[]): Promise<readonly object[]> => {
          sent.push([...keys]);
          return keys;
        };
        const options = { scheduler, batch, windowMs: 5, maxBatchSize: 3, cache: true };
        const loader = new BatchLoader(options);
        Object.assign(options, { windowMs: 0, maxBatchSize: 1, cache: false });
        new BatchLoader({ scheduler, batch }).prime(a, {});
        const keys = [a, b];
        const loading = calls.start("loadMany([a, b])", () => loader.loadMany(keys));
        keys.pop();
        await settle();
        equal(sent, [[a, b]], "the batches for two distinct objects");
        const values = (await loading).value as unknown[];
        const areSame = values[0] === a && values[1] === b;
        holds(areSame, "the values", "the objects that batch returned", "other ones");
      });
    },
  );
});
