import { EXIT, type ExitCode, KataError, plural } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { installedSpecs } from "../record/installed-specs.ts";
import { readRecords } from "../record/records.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { bestGrades } from "./best-grades.ts";
import { withSources } from "./with-sources.ts";
import { writeShare } from "./write-share.ts";

/** Writes one file with the best grade of each kata, for a group to compare. */
export async function run(ctx: CliContext, args: ArgsOf<"share">): Promise<ExitCode> {
  const records = readRecords(ctx);
  const best = bestGrades(records.all, await installedSpecs(ctx, records.all));
  if (best.length === 0) throw new KataError("nothing-to-share", {});
  const { grades, missing } =
    args.withSource === true
      ? withSources(best, records, findWorkspace(ctx.cwd))
      : { grades: best, missing: [] };
  const file = writeShare(ctx, grades, args);
  for (const kata of missing) {
    ctx.stderr.write(`The source of ${kata} is not the one that was graded best: left out.\n`);
  }
  const what = args.withSource === true ? "with their sources" : "no source";
  const count = `${grades.length} ${plural(grades.length, "grade")}`;
  ctx.stdout.write(`Wrote ${pathFrom(ctx.cwd, file)}: ${count}, ${what}.\n`);
  ctx.stdout.write(`Compare: kata compare ${args.to ?? "<folder with everybody's files>"}\n`);
  return EXIT.ok;
}
