import { dirname, join } from "node:path";
import { findKata, instantOf, pathFrom, withoutControls } from "../../../../graders/index.ts";
import type { OpenMock } from "../../../../graders/practice/mock/open-mock.ts";
import { runScaling } from "../../../../graders/practice/scaling/play-scaling.ts";
import { servicePath } from "../../../../graders/practice/scaling/scaling-folder.ts";
import { readRuns, type ScalingRuns } from "../../../../graders/practice/scaling/scaling-runs.ts";
import { scalingTask } from "../../../../graders/practice/scaling/scaling-statement.ts";
import { scoreScaling } from "../../../../graders/practice/scaling/score-scaling.ts";
import { findWorkspace } from "../../../../graders/practice/workspace/workspace.ts";
import type { CliContext } from "../../../context.ts";
import { requireProof } from "../../../flows/packs/require-proof.ts";
import { clockText } from "../../../flows/watch/watch-screen.ts";
import { withProgress } from "../../../flows/with-progress.ts";
import { actsTable } from "../../../ui/act/acts-table.ts";
import { failureBlock } from "../../../ui/grade/failure-text.ts";
import { problemsBlock } from "../../../ui/grade/problems-text.ts";
import { rankFailures } from "../../../ui/grade/rank-failures.ts";
import { standingText } from "../../../ui/scaling/scaling-facts.ts";
import { renderMarkdown } from "../../../ui/terminal/markdown.ts";
import { createStyle } from "../../../ui/terminal/style.ts";
import { wrap } from "../../../ui/terminal/wrap.ts";

const MAX_PROBLEMS = 5;

export async function runLoad(ctx: CliContext, mock: OpenMock): Promise<ScalingRuns> {
  await requireProof(ctx, await findKata(ctx, mock.task));
  return await withProgress(ctx, "Putting your service under load…", (signal) =>
    runScaling(ctx, mock, signal),
  );
}

/** Shows what breaks next: in a new run, or in the latest run together with the task. */
export async function showScaling(
  ctx: CliContext,
  mock: OpenMock,
  { isRerun, json }: { readonly isRerun: boolean; readonly json: boolean },
): Promise<void> {
  const workspace = findWorkspace(ctx.cwd);
  const runs = isRerun ? await runLoad(ctx, mock) : readRuns(join(workspace, mock.folder));
  const { round, latest: report } = runs;
  const file = join(workspace, servicePath(mock));
  if (json) {
    const facts = { ...mock, file, round, ...scoreScaling(round, report), report };
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, state: "open", ...facts }, null, 2)}\n`);
    return;
  }
  const style = createStyle(ctx.color);
  const width = Math.min(ctx.columns, 100);
  const clock = clockText(instantOf(mock.startedAt) ?? ctx.now(), mock.plannedMinutes, ctx.now());
  const [failed] = rankFailures(report.properties);
  // The task comes last, where a small terminal still shows it.
  const blocks = [
    problemsBlock(report, MAX_PROBLEMS, ctx.cwd, style, width),
    failed === undefined ? "" : failureBlock(report, failed, style, width),
    actsTable(report, style, width),
    `${style.bold(`Mock system round: ${mock.task}`)}, ${clock}`,
    isRerun
      ? wrap(withoutControls(standingText(runs, "latest")), width)
      : renderMarkdown(scalingTask(round), ctx).trimEnd(),
    [
      `Read:    ${pathFrom(ctx.cwd, join(dirname(file), "README.md"))}`,
      `Edit:    ${pathFrom(ctx.cwd, file)}`,
      "Run:     kata mock",
      "Finish:  kata mock --done",
    ].join("\n"),
  ];
  ctx.stdout.write(`${blocks.filter((block) => block !== "").join("\n\n")}\n`);
}
