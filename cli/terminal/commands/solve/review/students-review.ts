import { readFileSync } from "node:fs";
import { parseStatement } from "../../../../../graders/katas/index.ts";
import type { Kata } from "../../../../../graders/model/index.ts";
import { inCurrentLanguage } from "../../../../../graders/records/index.ts";
import type { CliContext } from "../../../../context.ts";
import { renderMarkdown } from "../../../../ui/text/markdown.ts";
import { numberedSection } from "./review-text.ts";

/** Reviews a solved kata of a student's copy, which has hints and follow-up questions but no solutions. */
export function printStudentsReview(ctx: CliContext, kata: Kata, json: boolean): void {
  const { statement } = inCurrentLanguage(ctx, kata).paths;
  const { hints, followUps } = parseStatement(readFileSync(statement, "utf8"));
  if (json) {
    const withheld = { designs: [], budgets: [], mistakes: [], notes: "", answers: "" };
    const review = { schemaVersion: 1, kata: kata.slug, ...withheld, hints, followUps };
    ctx.stdout.write(`${JSON.stringify(review, null, 2)}\n`);
    return;
  }
  const sections = [
    `This copy of ${kata.slug} has no solution to compare yours with. Your teacher has it.\n`,
    numberedSection("Hints", hints),
    numberedSection("Follow-up questions", followUps),
  ];
  ctx.stdout.write(`${renderMarkdown(sections.join("\n"), ctx)}\nWhat is next: kata status\n`);
}
