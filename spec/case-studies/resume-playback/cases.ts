/** Worked cases for `resume-playback`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/resume-playback/stub.ts";

const clock = { now: (): number => 0 };

export function creditCases({ WatchHistory }: Pick<typeof Stub, "WatchHistory">): WorkedCases {
  return {
    "videos of several lengths stop just before their credits, and then at them, for each finishedPercent":
      () => {
        for (const durationMs of [25, 100, 101, 108, 7_200_049, 2 ** 33]) {
          for (let finishedPercent = 1; finishedPercent <= 100; finishedPercent += 1) {
            const history = new WatchHistory({
              clock,
              durationMsOf: () => durationMs,
              finishedPercent,
            });
            const creditsMs = Math.ceil((durationMs * finishedPercent) / 100);
            for (const positionMs of [creditsMs - 1, creditsMs]) {
              history.report("a", { positionMs, watchedAtMs: 0, sentAtMs: 0 });
              const resumeMs = positionMs < creditsMs ? positionMs : 0;
              equal(
                [history.resume("a"), history.continueWatching(1)],
                [resumeMs, resumeMs > 0 ? ["a"] : []],
                `resume and the row at ${positionMs} of ${durationMs} ms, with finishedPercent ${finishedPercent}`,
              );
            }
          }
        }
      },
  };
}

export function rowCases({ WatchHistory }: Pick<typeof Stub, "WatchHistory">): WorkedCases {
  return {
    "12,000 videos were watched a day apart, v0 first; then all but v0 are dismissed": () => {
      const history = new WatchHistory({ clock, durationMsOf: () => 100, finishedPercent: 95 });
      for (const i of upTo(12_000))
        history.report(`v${i}`, { positionMs: 5, watchedAtMs: i * 86_400_000, sentAtMs: 2e12 });
      const row = history.continueWatching(20_000);
      equal(
        [row.length, row[0], row.at(-1)],
        [12_000, "v11999", "v0"],
        "the length and the ends of the row",
      );
      for (const i of upTo(11_999)) history.dismiss(`v${i + 1}`);
      equal(history.continueWatching(2), ["v0"], "the row after that");
    },
  };
}
