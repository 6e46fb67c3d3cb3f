import {
  buildCommit,
  compareJudges,
  type JudgeComparison,
  type Kata,
  EXIT,
  type ExitCode,
  KataError,
} from "../../../../graders/index.ts";
import type { CliContext } from "../../../context.ts";
import { BatchProgress } from "../../../ui/terminal/batch-progress.ts";
import { MARKS } from "../../../ui/terminal/marks.ts";
import { createStyle } from "../../../ui/terminal/style.ts";
import { wrap } from "../../../ui/terminal/wrap.ts";

const MAX_DIFFERENCES = 10;

/**
 * `--same-as <commit>`: carries scores over after a spec or the harness is rewritten. Exits 0 if
 * every kata gives all its subjects the same verdicts as at that commit, otherwise 1.
 */
export async function showSameAs(
  ctx: CliContext,
  katas: readonly Kata[],
  ref: string,
  isJson: boolean,
): Promise<ExitCode> {
  const fromPack = katas.find(({ pack }) => pack !== undefined);
  if (fromPack !== undefined) {
    const why = `${fromPack.slug} is from a pack, whose scores depend only on its own files`;
    throw new KataError("bad-option", {
      option: "--same-as",
      value: ref,
      why,
      command: "author verify",
    });
  }
  const progress = new BatchProgress(ctx, katas.length);
  const results: JudgeComparison[] = [];
  progress.step(ref, "building it");
  const past = await buildCommit(ref);
  try {
    for (const kata of katas) {
      progress.step(kata.slug, `comparing the spec at ${past.commit} with the current one`);
      const result = await compareJudges(kata, past);
      results.push(result);
      progress.finished(kata.slug);
      progress.clear();
      if (!isJson) ctx.stdout.write(comparisonText(result, ctx));
    }
  } finally {
    progress.clear();
    past.remove();
  }
  if (isJson) ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, results }, null, 2)}\n`);
  return results.every(({ equal }) => equal !== undefined) ? EXIT.ok : EXIT.failed;
}

function comparisonText(
  { kata, commit, equal, differences }: JudgeComparison,
  ctx: CliContext,
): string {
  const style = createStyle(ctx.color);
  if (equal !== undefined) {
    const { subjects, verdicts, budgets, specHash, as } = equal;
    const how =
      subjects + budgets === 0
        ? "the code that judges is the same"
        : `${verdicts} verdicts on ${subjects} subjects and ${budgets} budgets are the same`;
    const line = `${kata}: scores of ${commit} still count, as ${how} (${specHash} = ${as}).`;
    return `${wrap(line, ctx.columns, `${style.green(MARKS.good)} `, "  ")}\n`;
  }
  const more = differences.length - MAX_DIFFERENCES;
  const lines = [
    `${kata}: scores from ${commit} no longer count. Add a score: line to CHANGELOG.md`,
    ...differences.slice(0, MAX_DIFFERENCES),
    ...(more > 0 ? [`… and ${more} more: --json has them all`] : []),
  ];
  return lines
    .map((line, index) => {
      const first = index === 0 ? `${style.red(MARKS.bad)} ` : "    ";
      return `${wrap(line, ctx.columns, first, "    ")}\n`;
    })
    .join("");
}
