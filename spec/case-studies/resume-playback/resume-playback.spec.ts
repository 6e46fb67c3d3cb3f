/** Judges `resume-playback` by the rules in katas/case-studies/resume-playback/README.md. */
import fc from "fast-check";
import { arg, awkward, call, callAt, defineSpec, scripts, system, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/resume-playback/stub.ts";
import { creditCases, rowCases } from "./cases.ts";
import { NaiveHistory } from "./model.ts";

const durationMsOf = (id: string): number => (id === "b" ? 200 : 100);
const video = arg.key(["a", "b", "c"]);
const reportsAt = (...positions: number[]): Stub.Report[] =>
  [
    [0, 0],
    [0, 10],
    [9_000, 9_000],
    [9_000, 9_020],
    [5, 6],
    [0, 2 ** 33],
  ].flatMap(([watchedAtMs = 0, sentAtMs = 0]) =>
    positions.map((positionMs) => ({ positionMs, watchedAtMs, sentAtMs })),
  );

const anyReport = fc
  .tuple(fc.nat(210), awkward.timeMs(0, 1e13), awkward.timeMs(0, 1e11))
  .map(([positionMs, watchedAtMs, ageMs]) => ({
    positionMs,
    watchedAtMs,
    sentAtMs: watchedAtMs + ageMs,
  }));

type Setup = Pick<Stub.HistoryOptions, "finishedPercent">;

const mixed = scripts<Setup>({
  setup: { finishedPercent: arg.wide([95, 100, 94], awkward.count(1, 100)) },
  writes: {
    report: [7, video, arg.wide(reportsAt(30, 95, 94, 0, 189, 190), anyReport)],
    dismiss: [2, video],
  },
  reads: { resume: [2, video], continueWatching: [3, arg.integer(0, 2 ** 32, [9, 1, 2])] },
  gapsMs: [0, 10, 1],
  maxSize: 300,
});
const tie = {
  setup: { finishedPercent: 95 },
  steps: [
    ...["a", "B", "c", "9", "10"].map((id) => callAt(0, "report", id, reportsAt(30)[0])),
    callAt(0, "continueWatching", 9),
  ],
};

defineSpec<typeof Stub>("resume-playback", ({ WatchHistory }, check) => {
  const history = system(
    { WatchHistory },
    (it, setup: Setup, { clock }) => {
      const made = new it.WatchHistory({ ...setup, clock, durationMsOf });
      return withSteps(made, {
        report: (id: string, report: Stub.Report) => made.report(id, { ...report }),
      });
    },
    { ignores: ["report", "dismiss"] },
  );
  const likeNaive = history.against({ WatchHistory: NaiveHistory });

  check.model(
    "last-watched-wins",
    {
      claim: "a video resumes where it was watched last, by the server's clock",
      rule: [1, 2],
      points: 30,
    },
    mixed.only("report", "resume").with({ writes: { report: [5, ["a"], reportsAt(30, 60)] } }),
    likeNaive,
  );
  check.model(
    "stays-finished",
    {
      claim: "a video is finished from finishedPercent on, until it is watched again later",
      rule: [1, 2, 3],
      points: 20,
      cases: creditCases({ WatchHistory }),
    },
    mixed.only("report", "resume"),
    likeNaive,
  );
  check.model(
    "the-row",
    {
      claim: "the row has the unfinished videos, latest first",
      rule: [1, 2, 4],
      points: 20,
      cases: rowCases({ WatchHistory }),
    },
    mixed.only("report", "continueWatching").with({ stories: [tie] }),
    likeNaive,
  );
  check.model(
    "matches-model",
    {
      claim: "reports and dismissals count in the order in which they happened",
      rule: [1, 2, 4, 5],
      points: 21,
    },
    mixed,
    likeNaive,
  );
  check.model(
    "odd-ids",
    { claim: "any string is an ID", rule: 8, points: 3, runs: 40, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );
  check.refuses(
    "bad-input",
    {
      claim: "a bad position, age or count is a RangeError and changes nothing",
      rule: 7,
      points: 3,
      polish: true,
    },
    {
      given: () => new WatchHistory({ clock: { now: () => 0 }, durationMsOf, finishedPercent: 95 }),
      unchanged: (made) => made.resume("a"),
      RangeError: [-1, 0.5, Number.NaN].flatMap((bad) => [
        call("report", "a", reportsAt(bad)[0]),
        call("report", "a", { positionMs: 1, watchedAtMs: 0, sentAtMs: bad }),
        call("continueWatching", bad),
      ]),
    },
  );
  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a history", rule: 8, points: 3, runs: 20, polish: true },
    mixed.withoutSweep(),
    history,
  );
});
