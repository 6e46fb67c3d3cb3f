import { userInfo } from "node:os";
import { pathFrom, shellWord, warnIfDamaged } from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode, KataError, plural } from "../../../../graders/model/index.ts";
import {
  findWorkspace,
  installedSpecs,
  mocksOf,
  readRecords,
} from "../../../../graders/records/index.ts";
import {
  bestGrades,
  lastSharedName,
  removeOtherNames,
  withSources,
  writeShare,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import type { SHARE } from "./usage.ts";

/** Writes one file with the best grade of each kata, for a group to compare. */
export async function run(ctx: CliContext, args: ArgsOf<typeof SHARE>): Promise<ExitCode> {
  const records = readRecords(ctx);
  const best = bestGrades(records.all, await installedSpecs(ctx, records.all));
  const mocks = mocksOf(records).length;
  if (best.length + mocks === 0) throw new KataError("nothing-to-share", {});
  const { grades, missing } =
    args.withSource === true
      ? withSources(best, records, findWorkspace(ctx.cwd))
      : { grades: best, missing: [] };
  const usualName = warnIfDamaged(ctx, () => lastSharedName(findWorkspace(ctx.cwd)));
  const as = args.as ?? usualName ?? (await askForName(ctx));
  if (as === undefined) return EXIT.inconclusive;
  const file = writeShare(ctx, grades, records, { ...args, as });
  for (const { kata, why } of missing) {
    ctx.stderr.write(`Left out the source of ${kata}: ${why}.\n`);
  }
  const what = args.withSource === true ? "with their sources" : "no source";
  const count = `${grades.length} ${plural(grades.length, "grade")}${mocks === 0 ? "" : ` and ${mocks} ${plural(mocks, "mock")}`}`;
  ctx.stdout.write(`Wrote ${pathFrom(ctx.cwd, file)}: ${count}, ${what}.\n`);
  const replaced = args.to === undefined ? [] : removeOtherNames(findWorkspace(ctx.cwd), file);
  for (const name of replaced) ctx.stdout.write(`It replaces what you shared there as ${name}.\n`);
  const folder = args.to === undefined ? "<folder with everybody's files>" : shellWord(args.to);
  ctx.stdout.write(`Compare: kata group compare ${folder}\n`);
  return EXIT.ok;
}

/** Undefined when the user cancels. */
async function askForName(ctx: CliContext): Promise<string | undefined> {
  if (!ctx.isTty || !process.stdin.isTTY) {
    const { username } = userInfo();
    ctx.stderr.write(
      `Sharing under your login name, ${username}. Choose another with --as <name>.\n`,
    );
    return username;
  }
  const { text } = await import("@clack/prompts");
  const answer = await text({ message: "Which name should the others see? A pseudonym is fine." });
  return typeof answer === "string" ? answer : undefined;
}
