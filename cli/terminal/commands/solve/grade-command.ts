import {
  pathFrom,
  loadKata,
  type GradeReport,
  EXIT,
  type ExitCode,
} from "../../../../graders/katas/index.ts";
import { budgetedRules } from "../../../../graders/records/attempts/levels/budgeted-rules.ts";
import { gradeInLevels } from "../../../../graders/records/attempts/levels/grade-in-levels.ts";
import { openLevel } from "../../../../graders/records/attempts/levels/open-level.ts";
import { appendReport } from "../../../../graders/records/history/history-file.ts";
import { refuseInRepair } from "../../../../graders/rounds/repair/repair-folder.ts";
import { refuseInRound } from "../../../../graders/rounds/system/scaling-folder.ts";
import { locateAttempt } from "../../../../graders/records/attempts/locate-attempt.ts";
import type { CliContext } from "../../../context.ts";
import { requireProof } from "../../../workspace/katas/require-proof.ts";
import { GradeProgressLine } from "../../io/grade-progress.ts";
import { gradeText } from "../../../ui/grade/grade-text.ts";
import { levelOpening, withNewLevel } from "../../../ui/grade/level-text.ts";
import { writePage } from "../../../ui/page/write-page.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import type { ArgsOf } from "../args-of.ts";
import type { GRADE } from "./usage.ts";

const EXIT_OF = {
  passed: EXIT.ok,
  failed: EXIT.failed,
  ungradable: EXIT.ungradable,
  inconclusive: EXIT.inconclusive,
} as const satisfies Record<GradeReport["verdict"], ExitCode>;

/** Grades an attempt and records the report in the history. */
export async function run(ctx: CliContext, args: ArgsOf<typeof GRADE>): Promise<ExitCode> {
  const { only, runs, replay, budget = true, pins = true, json } = args;
  const { slug, file, workspace } = await locateAttempt(ctx, args.slug, args.file);
  refuseInRepair({ slug, file, workspace }, "grade");
  refuseInRound({ slug, file, workspace }, "grade");
  const kata = loadKata(ctx, slug);
  await requireProof(ctx, kata, { isTrial: args.file !== undefined });
  const openBefore = openLevel(ctx, kata, file)?.level;
  const progress = new GradeProgressLine(ctx);
  let report: GradeReport;
  try {
    report = await untilInterrupted((signal) =>
      gradeInLevels(ctx, workspace, {
        kata,
        file,
        budget,
        pins,
        signal,
        ...(args.seed === undefined ? {} : { seed: args.seed }),
        ...(only === undefined ? {} : { only }),
        ...(runs === undefined ? {} : { runs }),
        ...(replay === undefined ? {} : { replay }),
        onProgress: (step) => progress.show(step),
      }),
    );
  } finally {
    progress.clear();
  }
  appendReport(ctx, workspace, report);
  if (args.html !== undefined) {
    const { gradeHtml } = await import("../../../ui/report/grade-html.tsx");
    const page = writePage(ctx.cwd, args.html, gradeHtml(report, ctx.cwd));
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, page)}\n`);
  }
  const opening =
    report.verdict === "ungradable"
      ? levelOpening(report, kata.manifest.levels ?? [], ctx.columns)
      : undefined;
  const text = (): string =>
    opening ??
    withNewLevel(
      gradeText(report, ctx, {
        all: args.all,
        budgetedRules: report.levels ? budgetedRules(kata.paths, report.levels.judged) : [],
      }),
      report,
      openBefore,
      kata.manifest.levels ?? [],
      ctx.columns,
    );
  ctx.stdout.write(json === true ? `${JSON.stringify(report, null, 2)}\n` : text());
  return EXIT_OF[report.verdict];
}
