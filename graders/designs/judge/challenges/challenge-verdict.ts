import type { ChallengeNotes } from "../../syntax/challenge-notes.ts";
import type { Skill } from "../../problem/skills.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";

export type ChallengeState = "passed" | "failed" | "needs-answer" | "on-your-word" | "not-checked";

/**
 * How a pass was established: by running the statements, by a calculation, by a rule that inspects a step, only by
 * the needed parts being drawn, or by logic that kata assumed.
 */
export type Basis = "replayed" | "calculated" | "inspected" | "drawn" | "assumed";

/** The question that an interviewer would ask about a challenge that kata has not tested. */
export interface ToExplain {
  readonly ask: string;
  /** The model answers. One of them is enough. */
  readonly answers: readonly string[];
  readonly reason: Diagnostic;
}

/** How a design did in one challenge. Its findings are those whose `challenge` is this ID. */
export interface ChallengeVerdict extends ChallengeNotes {
  readonly id: string;
  readonly title: string;
  readonly skill: Skill;
  readonly state: ChallengeState;
  /** Why the challenge is unverified (`on-your-word`), not checked, or rejected by an override. */
  readonly reasons: readonly Diagnostic[];
  /** The assumptions that a pass relies on, which the design does not state. */
  readonly assumed?: readonly Diagnostic[];
  /** Set only for a passed challenge, and only in reports, since it is too slow to find during grading. */
  readonly basis?: Basis;
  /** The tests that kata ran on the design. Even a `drawn` or `assumed` challenge may have been partly tested. */
  readonly tried?: readonly Diagnostic[];
  readonly toExplain?: ToExplain;
}

/** Whether kata verified a pass with its own test. Only such a pass gets a green check. */
export function isTested({ basis }: Pick<ChallengeVerdict, "basis">): boolean {
  return basis === "replayed" || basis === "calculated" || basis === "inspected";
}

/** The counts of the passed challenges, such as "4 tested by kata" and "2 for you to explain". */
export function countsByBasis(challenges: readonly Pick<ChallengeVerdict, "basis">[]): string[] {
  const counts: [number, string][] = [
    [challenges.filter(isTested).length, "tested by kata"],
    [challenges.filter(({ basis }) => basis === "drawn").length, "for you to explain"],
    [challenges.filter(({ basis }) => basis === "assumed").length, "passed on an assumption"],
  ];
  return counts.filter(([count]) => count > 0).map(([count, words]) => `${count} ${words}`);
}

/** The count that ends a report: "5 of 6 challenges passed (2 of them not fully tested), 1 on your word". */
export function challengeCount(
  challenges: readonly Pick<ChallengeVerdict, "state" | "basis">[],
): string {
  const passed = challenges.filter(({ state }) => state === "passed");
  const untested = passed.filter((it) => it.basis !== undefined && !isTested(it)).length;
  const caveat = untested === 0 ? "" : ` (${untested} of them not fully tested)`;
  const count = `${passed.length} of ${challenges.length} challenges passed${caveat}`;
  return [count, ...countsByState(challenges)].join(", ");
}

/** The counts of the challenges that have not passed, such as "1 on your word". */
export function countsByState(challenges: readonly Pick<ChallengeVerdict, "state">[]): string[] {
  const count = (state: ChallengeState): number =>
    challenges.filter((it) => it.state === state).length;
  const others: [ChallengeState, string][] = [
    ["failed", "failed"],
    ["needs-answer", count("needs-answer") === 1 ? "needs your answer" : "need your answer"],
    ["on-your-word", "on your word"],
    ["not-checked", "not checked"],
  ];
  const parts: string[] = [];
  for (const [state, words] of others) if (count(state) > 0) parts.push(`${count(state)} ${words}`);
  return parts;
}
