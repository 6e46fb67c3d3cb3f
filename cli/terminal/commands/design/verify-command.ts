import { listPassingEdits } from "../../../../graders/worksheets/index.ts";
import {
  editorSchemaFile,
  findSystem,
  refreshEditorSchema,
  systemsInUse,
  type SystemVerification,
  countWrongFiles,
  hasWalkThrough,
} from "../../../../graders/designs/index.ts";
import { describeFileError, pathFrom } from "../../../../graders/files/index.ts";
import { openPack, requireSolutions } from "../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, plural, withoutControls } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import { readFlawScript } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { MARKS } from "../../../ui/text/marks.ts";
import { createStyle } from "../../../ui/text/style.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import { verifyDesignTask } from "../../../workspace/designs/verify-design-task.ts";
import { withPackAround } from "../../dialogues/packs/pack-around.ts";
import type { ArgsOf } from "../args-of.ts";
import type { WORKSHEET_VERIFY } from "./usage.ts";

/** Verifies one definition or all of them. Exits 1 on findings. */
export async function run(
  outer: CliContext,
  { problem: slug, json }: ArgsOf<typeof WORKSHEET_VERIFY>,
): Promise<ExitCode> {
  const ctx = withPackAround(outer);
  const results: SystemVerification[] = [];
  for (const file of chooseFiles(ctx, slug)) {
    const verified = await verifyDesignTask(ctx, file);
    // Tries edits only for a named problem. Each edit needs a grade, which is too slow for all problems at once.
    const edits =
      slug !== undefined && verified.findings.length === 0 ? listPassingEdits(file) : [];
    const result = { ...verified, remarks: [...verified.remarks, ...edits] };
    results.push(result);
    updateEditorHelp(ctx, file);
    if (json !== true) ctx.stdout.write(verificationText(file, result, ctx));
  }
  if (json === true) {
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, results }, null, 2)}\n`);
  }
  return results.every(({ findings }) => findings.length === 0) ? EXIT.ok : EXIT.failed;
}

/** Returns the definitions to verify. Skips a student's copy of a pack, which lacks the correct and wrong designs. */
function chooseFiles(ctx: CliContext, slug: string | undefined): string[] {
  const workspace = findWorkspace(ctx.cwd);
  const named = slug === undefined ? undefined : findSystem(workspace, slug);
  return [...systemsInUse(workspace).values()]
    .filter(({ file }) => named === undefined || file === named)
    .flatMap((source) => {
      const location = ctx.packs.find(({ namespace }) => namespace === source.pack);
      const pack = location && openPack(location);
      if (named !== undefined) requireSolutions({ slug: source.slug, pack });
      return pack?.isForStudents === true ? [] : source.file;
    });
}

/** Refreshes the JSON schema for editors. A problem is valid without it, so a failed write is only a warning. */
function updateEditorHelp(ctx: CliContext, definition: string): void {
  const shown = pathFrom(ctx.cwd, editorSchemaFile(definition));
  try {
    if (refreshEditorSchema(definition)) ctx.stderr.write(`Wrote ${shown}, for your editor.\n`);
  } catch (error) {
    ctx.stderr.write(`Warning: ${shown} cannot be updated: ${describeFileError(error)}.\n`);
  }
}

/** Lists what was checked, for a design problem without findings. */
function verifiedText(
  definition: string,
  { estimates, wrongWorksheets }: SystemVerification,
): string {
  const written = countWrongFiles(definition);
  const drills = readFlawScript(definition).length;
  return [
    `${estimates} ${plural(estimates, "estimate")}`,
    `${wrongWorksheets} wrong worksheets (${written} written by hand, ${wrongWorksheets - written} generated)`,
    ...(hasWalkThrough(definition) ? ["the walk-through"] : []),
    ...(drills > 0 ? [`${drills} ${plural(drills, "flaw drill")}`] : []),
  ].join(", ");
}

function verificationText(definition: string, result: SystemVerification, ctx: CliContext): string {
  const style = createStyle(ctx.color);
  const { system, findings } = result;
  const count = `${findings.length} ${plural(findings.length, "finding")}`;
  const lines = [
    findings.length === 0
      ? `${style.green(MARKS.good)} ${style.bold(system)}  ${verifiedText(definition, result)}`
      : `${style.red(MARKS.bad)} ${style.bold(system)}  ${count}`,
  ];
  const remarks = result.remarks.map((it) => ({ ...it, check: `remark: ${it.check}` }));
  const all = [...findings, ...remarks];
  for (const [at, { check, file, line, message, fix }] of all.entries()) {
    // Prints each finding on one unwrapped line, so that editors can jump to its location.
    lines.push(
      withoutControls(`${pathFrom(ctx.cwd, file)}:${line}: ${message}`) + style.dim(` [${check}]`),
    );
    if (fix !== all[at + 1]?.fix)
      lines.push(wrap(style.dim(withoutControls(fix)), ctx.columns, "    "));
  }
  return `${lines.join("\n")}\n`;
}
