import { readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { findKata, parseStatement } from "../../graders/index.ts";
import { ask } from "../cards/ask-cards.ts";
import { questionText } from "../cards/card-text.ts";
import type { CliContext } from "../context.ts";
import type { LineSource } from "../terminal/line-source.ts";
import { readState, warnIfDamaged, writeState } from "../workspace/state-file.ts";

const FollowUp = z.object({
  question: z.string(),
  /** What the candidate typed; "" for an answer given aloud, or none. */
  answer: z.string(),
});
export type FollowUp = Readonly<z.infer<typeof FollowUp>>;

const QUESTIONS = 3;
const PROMPT = "Answer aloud, or type a line for the report, then press Enter (q skips the rest).";

/**
 * Asks the first follow-ups of a kata's statement, which give nothing away. Each answer is saved in
 * the round's folder at once, and its question is not asked again.
 * @param lines undefined where nobody is there to type: then they only go into the report
 */
export async function askFollowUps(
  ctx: CliContext,
  slug: string,
  folder: string,
  lines: LineSource | undefined,
): Promise<FollowUp[]> {
  const { paths } = await findKata(ctx, slug);
  const { followUps } = parseStatement(readFileSync(paths.statement, "utf8"));
  const questions = followUps.slice(0, QUESTIONS);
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
