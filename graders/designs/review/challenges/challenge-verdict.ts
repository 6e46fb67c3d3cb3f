import type { ChallengeNotes } from "../../sheet/challenge-notes.ts";
import type { Skill } from "../../task/skills.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";

export type ChallengeState = "passed" | "failed" | "needs-answer" | "on-your-word" | "not-checked";

/**
 * What a pass rests on: a run of the steps, a calculation, a rule that looks at a step, only the parts
 * that are drawn, or logic that kata has assumed.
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
  /** Why the challenge is on the user's word, or is not checked. */
  readonly reasons: readonly Diagnostic[];
  /** What a pass rests on that the design does not state. */
  readonly assumed?: readonly Diagnostic[];
  /** Only for a pass, and only in a report: a grade does not search for it. */
  readonly basis?: Basis;
  /** What kata has tried on the design. A challenge that is `drawn` or `assumed` may have been tried in part. */
  readonly tried?: readonly Diagnostic[];
  readonly toExplain?: ToExplain;
}

/** Whether kata's own test earned a pass. Nothing else gets a green check. */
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

/** The count that ends a report: "5 of 6 challenges passed, 1 on your word". */
export function challengeCount(challenges: readonly Pick<ChallengeVerdict, "state">[]): string {
  const passed = challenges.filter(({ state }) => state === "passed").length;
  return [`${passed} of ${challenges.length} challenges passed`, ...countsByState(challenges)].join(
    ", ",
  );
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
