/** Judges `map-reduce` by the rules in katas/streaming/map-reduce/README.md. */
import { badOptions, defineSpec, system } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/streaming/map-reduce/stub.ts";
import { backupCases, jobCases, lossCases } from "./cases.ts";
import { lateWinners, losses, mixed, pauses, races, wideJob, youngBackup } from "./inputs.ts";
import { jobReferee, type Setup } from "./referee.ts";

defineSpec<typeof Stub>("map-reduce", ({ Master }, check) => {
  const master = system(
    { Master },
    (it, setup: Setup, { clock }) => new it.Master({ ...setup, clock }),
    { ignores: ["fail", "lose"] },
  );
  const judged = master.refereedBy(jobReferee);
  const withoutBackups = { backupAfterMs: [undefined] };

  check.referee(
    "completes",
    {
      claim: "all maps run before the reduces, and a failed task runs again",
      rule: [1, 2, 3, 6],
      points: 25,
      runs: 30,
      cases: jobCases({ Master }),
    },
    mixed
      .only("assign", "finish", "fail", "reducers")
      .with({ setup: withoutBackups, gapsMs: [], stories: [wideJob] }),
    judged,
  );

  check.referee(
    "lost-output",
    {
      claim: "a lost worker's attempt and finished maps are repeated, and nothing else",
      rule: [3, 5, 6],
      points: 25,
      runs: 50,
      cases: lossCases({ Master }),
    },
    mixed.with({ setup: withoutBackups, gapsMs: [], stories: losses }),
    judged,
  );

  check.referee(
    "backups",
    {
      claim: "a slow task gets a second attempt when nothing waits, and the first to finish wins",
      rule: [2, 4],
      points: 20,
      runs: 50,
      cases: backupCases({ Master }),
    },
    mixed
      .only("assign", "finish", "fail", "reducers")
      .with({ setup: { backupAfterMs: [10, 1] }, stories: pauses }),
    judged,
  );

  check.referee(
    "backups-and-losses",
    {
      claim: "a lost worker may hold the winner of a task, or one of its two attempts",
      rule: [2, 4, 5],
      points: 10,
      runs: 50,
    },
    mixed.with({
      setup: { backupAfterMs: [10, 1] },
      stories: [...races, youngBackup, ...lateWinners],
    }),
    judged,
  );

  check.referee(
    "any-history",
    {
      claim: "every answer follows from the attempts and winners so far",
      rule: [1, 2, 3, 4, 5, 6],
      points: 12,
      runs: 30,
    },
    mixed,
    judged,
  );

  check.referee(
    "odd-names",
    { claim: "any string names a worker", rule: 8, points: 2, runs: 30, polish: true },
    mixed.with({ hostileKeys: true }),
    judged,
  );

  const range = [1, Number.MAX_SAFE_INTEGER] as const;
  check.throws(
    "bad-options",
    {
      claim: "an option that is not an integer >= 1 is a RangeError",
      rule: 8,
      points: 3,
      polish: true,
    },
    badOptions(
      "Master",
      { splits: range, parts: range, backupAfterMs: range },
      (changes) => new Master({ clock: new VirtualClock(), splits: 1, parts: 1, ...changes }),
    ),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a job", rule: 8, points: 3, runs: 10, polish: true },
    mixed.with({ setup: { splits: [1, 2], parts: [2, 1] } }),
    master,
  );
});
