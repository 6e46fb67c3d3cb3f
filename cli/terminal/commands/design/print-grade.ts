import {
  basicsOf,
  withTexts,
  type Worksheet,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { pathFrom, shellWord } from "../../../../graders/files/index.ts";
import { packageVersion } from "../../../../graders/katas/index.ts";
import {
  blockedRunsOfWorksheet,
  failedIncidentsOf,
  failingRunsOfWorksheet,
  replayWorksheet,
  reviewWorksheet,
  sheetSubject,
} from "../../../../graders/worksheets/index.ts";
import type { CliContext } from "../../../context.ts";
import { writePage } from "../../../ui/page/write-page.ts";
import { replaysText } from "../../../ui/worksheet/replays-text.ts";
import { worksheetText } from "../../../ui/worksheet/worksheet-text.ts";
import { selectReplays, selectRuns } from "./select-runs.ts";
import type { GradeArgs, SheetGrader } from "./sheet-grader.ts";

const REVIEWER_OFFER = "To have an assistant judge your reasoning, paste into it what this prints:";

/** Prints a worksheet's grade as JSON, as replays or as a report. With `--html`, it also writes a page. */
export async function printGrade(
  ctx: CliContext,
  args: GradeArgs,
  grader: SheetGrader,
  worksheet: Worksheet,
  report: WorksheetReport,
): Promise<void> {
  const { system, file, shown } = grader;
  const options = grader.options();
  const isBrief = args.all !== true && !grader.revealsAnswer;
  const review = reviewWorksheet(system, worksheet, report, options.set);
  const replays = replayWorksheet(system, worksheet, report, options.set);
  const incidents = failedIncidentsOf(system, worksheet, report, options.set);
  const failingRuns = failingRunsOfWorksheet(system, worksheet, report, options.set);
  const extras = { review, runs: failingRuns, replays, incidents };
  const runs =
    args.replay === undefined
      ? failingRuns
      : selectRuns(args.replay, sheetSubject(system, worksheet, options.set), worksheet, report);
  const blockedRuns =
    args.replay === undefined
      ? undefined
      : selectReplays(
          args.replay,
          report,
          blockedRunsOfWorksheet(system, worksheet, report, options.set),
        );

  if (args.json === true) {
    const kataVersion = packageVersion();
    const basics = basicsOf(report);
    const output = {
      kataVersion,
      file,
      ...report,
      ...review,
      basics,
      runs,
      replays,
      blockedRuns,
    };
    ctx.stdout.write(`${JSON.stringify(output, withTexts, 2)}\n`);
  } else if (args.replay !== undefined) {
    const examples = [...selectReplays(args.replay, report, replays), ...(blockedRuns ?? [])];
    ctx.stdout.write(replaysText([...runs, ...examples], ctx.columns, args.replay === "all"));
  } else {
    const offers = report.reached
      ? [REVIEWER_OFFER, `kata worksheet ${shellWord(shown)} --for reviewer`]
      : [];
    ctx.stdout.write(worksheetText(report, shown, ctx, { ...extras, isBrief, offers }));
  }

  if (args.html === undefined) return;
  const { reportPage } = await import("../../../ui/worksheet/report-page.tsx");
  const html = reportPage(report, worksheet, { ...args, file: shown }, extras);
  ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, writePage(ctx.cwd, args.html, html))}\n`);
}
