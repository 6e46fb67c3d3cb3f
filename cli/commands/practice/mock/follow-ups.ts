import { readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import {
  readState,
  warnIfDamaged,
  writeState,
  findKata,
  parseStatement,
} from "../../../../graders/index.ts";
import type { CliContext } from "../../../context.ts";
import type { LineSource } from "../../../ui/terminal/line-source.ts";
import { ask } from "../cards/ask-cards.ts";
import { questionText } from "../cards/card-text.ts";

const FollowUp = z.object({
  question: z.string(),
  /** What the candidate typed. Empty if they answered aloud or not at all. */
  answer: z.string(),
});
export type FollowUp = Readonly<z.infer<typeof FollowUp>>;

const MAX_QUESTIONS = 3;
const PROMPT = "Answer aloud, or type a line for the report, then press Enter (q skips the rest).";

/**
 * Asks the first follow-ups from a kata's statement, which contain no spoilers. Each answer is
 * saved in the round's folder immediately, so its question is not asked again.
 * @param lines undefined without a terminal, in which case the questions only appear in the report
 */
export async function askFollowUps(
  ctx: CliContext,
  slug: string,
  folder: string,
  lines: LineSource | undefined,
): Promise<FollowUp[]> {
  const { paths } = await findKata(ctx, slug);
  const { followUps } = parseStatement(readFileSync(paths.statement, "utf8"));
  const questions = followUps.slice(0, MAX_QUESTIONS);
  const file = join(folder, "answers.json");
  const next = "The report leaves out the answers that you typed before.";
  const answered = warnIfDamaged(ctx, () => readState(file, z.array(FollowUp), next)) ?? [];
  const answerTo = (question: string): FollowUp | undefined =>
    answered.find((it) => it.question === question);
  for (const [at, question] of questions.entries()) {
    if (lines === undefined || answerTo(question) !== undefined) continue;
    ctx.stdout.write(
      `\n${questionText(`Follow-up ${at + 1} of ${questions.length}`, question, ctx)}`,
    );
    const answer = await ask(ctx, lines, PROMPT);
    if (answer === undefined) break;
    answered.push({ question, answer });
    writeState(file, answered);
  }
  return questions.map((question) => answerTo(question) ?? { question, answer: "" });
}
