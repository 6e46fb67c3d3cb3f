import { existsSync } from "node:fs";
import type { LibraryEntry } from "../../content/model/kata.ts";
import { mockStateFile } from "../mock/mock-state-file.ts";
import { planFile } from "../plan/plan-file.ts";
import { nextCommand, type NextKata } from "./next-kata.ts";
import type { Status } from "./read-status.ts";

/** The one thing to do now. */
export interface NextStep {
  readonly why: string;
  readonly command: string;
  /** Set when the step is to work on this kata. */
  readonly kata?: NextKata;
}

/**
 * Unfinished work comes first, then due drills, then the plan, then a mock round, then a new kata.
 */
export function chooseNextStep(
  { due, mock, next }: Status,
  index: readonly LibraryEntry[],
  workspace: string,
): NextStep {
  const titleOf = (slug: string): string => index.find((it) => it.slug === slug)?.title ?? slug;
  const workOn = (verb: string, kata: NextKata): NextStep => ({
    why: `${verb}: ${titleOf(kata.slug)}.`,
    command: nextCommand(kata),
    kata,
  });
  if (existsSync(mockStateFile(workspace)))
    return { why: "A mock round is under way.", command: "kata mock" };
  if (next?.verb === "grade") return workOn("In progress", next);
  if (due[0] !== undefined)
    return {
      why: `Due again, from a blank stub: ${titleOf(due[0])}.`,
      command: "kata practice drill",
    };
  if (existsSync(planFile(workspace)))
    return { why: "Your plan has today's work.", command: "kata plan" };
  if (mock !== null) return { why: "It is time for this week's mock round.", command: mock };
  if (next !== null) return workOn("A new kata", next);
  return {
    why: "You have done every kata. Try a timed round.",
    command: "kata mock --format design",
  };
}
