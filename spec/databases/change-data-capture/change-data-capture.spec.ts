/** Judges `change-data-capture` by the rules in katas/databases/change-data-capture/README.md. */
import fc from "fast-check";
import {
  arg,
  awkward,
  call,
  defineSpec,
  FRAGILE_TEXT,
  longScripts,
  scripts,
  system,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/change-data-capture/stub.ts";
import { sizeCases } from "./cases.ts";
import { openPipeline, type Setup } from "./driver.ts";

const key = arg.wide(["a", "b", "c", "a", ""], awkward.key());
const tx = arg.wide(["T", "U"], fc.constantFrom("T", "U", "V", "W"));

const following = scripts<Setup>({
  setup: {
    oldRows: [1, 2, 0, 5],
    batch: arg.wide([10, 1, 2, 3], awkward.count(1, Infinity)),
    chunkSize: arg.wide([2, 1, 3], awkward.count(1, Infinity)),
  },
  writes: {
    put: [4, key, arg.optional([""])],
    remove: [2, key],
    write: [5, tx, key],
    commit: [3, tx],
    rollBack: [2, tx],
    poll: [5],
    foreignWatermark: [1],
  },
  reads: { catchUp: [1] },
}).withoutSweep();
const copying = following.with({
  writes: { snapshot: [5], pollWithPut: [6, key, ["readChunk", "writeWatermark", "readLog"]] },
  maxSteps: 30,
});
const story = (setup: Setup, ...steps: ReturnType<typeof call>[]) =>
  fc.constant({ setup, steps: [...steps, call("catchUp")] });
const small = { oldRows: 2, batch: 1, chunkSize: 2 };
const snapshot = call("snapshot");
const largeTransaction = story(
  { ...small, batch: 500 },
  ...Array.from({ length: 300 }, (_, i) => call("write", "T", `key${i}`)),
  call("commit", "T"),
);

/** One transaction writes or deletes the same row again. */
const repeats = [
  ["x", "x"],
  ["x", FRAGILE_TEXT, "x"],
  [null, null],
  ["x", null, "x", null],
].map((rows) =>
  story(small, ...rows.map((row) => call("write", "T", "a", row)), call("commit", "T")),
);

defineSpec<typeof Stub>("change-data-capture", ({ Connector }, check) => {
  const judging = (...rules: number[]) => {
    let checks: (() => void)[] = [];
    return system({ Connector }, (it, setup: Setup) => {
      checks = [];
      return openPipeline(
        it,
        setup,
        (rule, one) => void (rules.includes(rule) && checks.push(one)),
      );
    }).refereedBy(() => () => checks.splice(0).forEach((one) => one()));
  };

  check.referee(
    "commit-order",
    {
      claim: "committed writes come out in commit order, and no others",
      rule: 1,
      points: 25,
      cases: sizeCases({ Connector }),
      once: [longScripts(following), largeTransaction, ...repeats],
    },
    following,
    judging(1),
  );

  check.referee(
    "small-steps",
    {
      claim: "each poll reads on in the log, and at most one chunk",
      rule: [1, 2],
      points: 10,
      runs: 60,
    },
    copying,
    judging(1, 2),
  );

  check.referee(
    "ends",
    { claim: "poll returns null when there is nothing left to do", rule: 5, points: 10, runs: 40 },
    copying,
    judging(5),
  );

  check.referee(
    "convergence",
    {
      claim: "after a snapshot, the copy equals the table",
      rule: 3,
      points: 25,
      runs: 150,
      once: [
        story({ oldRows: 700, batch: 10, chunkSize: 300 }, snapshot),
        story({ oldRows: 1_200, batch: 10, chunkSize: 1_100 }, snapshot),
        story(small, call("write", "T", "a"), call("rollBack", "T"), snapshot),
        story({ ...small, chunkSize: 1 }, call("put", ""), snapshot),
      ],
    },
    copying,
    judging(3),
  );

  check.referee(
    "no-going-back",
    {
      claim: "a row from a chunk is neither older nor newer than the output around it",
      rule: 4,
      points: 25,
      runs: 150,
      once: [
        story(small, snapshot, call("pollWithPut", "a", "writeWatermark")),
        story(small, call("foreignWatermark"), call("put", "b"), call("put", "a"), snapshot),
      ],
    },
    copying,
    judging(4),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a connector", rule: 6, points: 5, runs: 20, polish: true },
    copying,
    {
      ...system({ Connector }, (it, setup: Setup) => openPipeline(it, setup, () => {})),
      except: ["results"],
    },
  );
});
