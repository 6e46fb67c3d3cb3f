import { resultLook } from "../../rounds/design/report/result-states.ts";
import type { ChallengeResult } from "./challenge-results.ts";
import type { Practice, Way } from "./choose-practice.ts";

/** One thing to work on. These come first in a report, and are never shortened or left out. */
export interface WorkItem {
  readonly kind: "false-claim" | "concern" | "skill" | "challenge" | "practice";
  readonly tone: "bad" | "warn";
  /** How it went, or whose opinion it is. */
  readonly label: string;
  readonly title: string;
  /** What went wrong, or the correction. */
  readonly text: string;
  readonly nextStep?: string | undefined;
  readonly way?: Way | undefined;
}

export function challengeItem(result: ChallengeResult, practice: Practice): WorkItem {
  const { title, flaw, finding = "" } = result;
  const { label, tone } = resultLook(result);
  const { why, action, place, command } = practice;
  return {
    kind: "challenge",
    tone: tone === "bad" ? tone : "warn",
    label,
    title,
    text: flaw ?? finding,
    nextStep: why === finding ? undefined : why,
    way: { action, place, command },
  };
}

export function practiceItem({ title, why, ...way }: Practice): WorkItem {
  return { kind: "practice", tone: "warn", label: "To practice", title, text: why, way };
}
