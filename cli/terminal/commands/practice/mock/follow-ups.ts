import { readFileSync } from "node:fs";
import { findKata, parseStatement } from "../../../../../graders/katas/index.ts";
import {
  type FollowUp,
  readAnswers,
  withAnswers,
  writeAnswers,
} from "../../../../../graders/rounds/lifecycle/follow-up-answers.ts";
import type { CliContext } from "../../../../context.ts";
import type { LineSource } from "../../../io/line-source.ts";
import { ask } from "../cards/ask-cards.ts";
import { questionText } from "../cards/card-text.ts";

const MAX_QUESTIONS = 3;
const PROMPT = "Answer aloud, or type a line for the report, then press Enter (q skips the rest).";

/** The first follow-ups from a kata's statement, which contain no spoilers. */
export async function statementQuestions(ctx: CliContext, slug: string): Promise<string[]> {
  const { paths } = await findKata(ctx, slug);
  return parseStatement(readFileSync(paths.statement, "utf8")).followUps.slice(0, MAX_QUESTIONS);
}

/**
 * Each answer is saved in the round's folder immediately, so its question is not asked again.
 * @param lines undefined without a terminal, in which case the questions only appear in the report
 */
export async function askFollowUps(
  ctx: CliContext,
  questions: readonly string[],
  folder: string,
  lines: LineSource | undefined,
): Promise<FollowUp[]> {
  const answered = readAnswers(ctx, folder);
  for (const [at, question] of questions.entries()) {
    if (lines === undefined || answered.some((it) => it.question === question)) continue;
    ctx.stdout.write(
      `\n${questionText(`Follow-up ${at + 1} of ${questions.length}`, question, ctx)}`,
    );
    const answer = await ask(ctx, lines, PROMPT);
    if (answer === undefined) break;
    answered.push({ question, answer });
    writeAnswers(folder, answered);
  }
  return withAnswers(questions, answered);
}
