import {
  type ChallengeState,
  type ChallengeVerdict,
  isLeftOutChallenge,
  isOnlyForDefend,
} from "./challenge-verdict.ts";
import { distinctReasons } from "./distinct-reasons.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";

/* The challenges as every result lists them: as tests, each passed, failed or open. */

/** `explained` is an open test that the user has closed in words. It blocks no pass, and gets no green check. */
export type TestState = "passed" | "failed" | "open" | "explained";

/** A test that waits for another one is open too, since a pass needs both. */
export const TEST_STATES: Readonly<Record<ChallengeState, TestState>> = {
  passed: "passed",
  failed: "failed",
  "needs-answer": "open",
  "not-checked": "open",
  "on-your-word": "explained",
};

type Listed = Pick<ChallengeVerdict, "state" | "reasons" | "toExplain">;

/** Whether a result lists a challenge. It does not if kata can test none of it, or if its request is left out. */
export function isTest(challenge: Listed): boolean {
  const reason = challenge.reasons[0]?.rule;
  // An optional incident that fails is listed by itself, since it blocks no pass.
  if (reason === "challenge-not-asked" || reason === "challenge-waits-for-incident") return false;
  return !isLeftOutChallenge(challenge) && !isOnlyForDefend(challenge);
}

/** The title beside a challenge's result. It says no more than kata has tested. */
export function titleOfTest({
  title,
  testTitle,
}: Pick<ChallengeVerdict, "title" | "testTitle">): string {
  return testTitle ?? title;
}

/** The note under a narrower title. It names the challenge, which would otherwise seem to have left the list. */
export function partNoteOf({
  title,
  testTitle,
}: Pick<ChallengeVerdict, "title" | "testTitle">): string | undefined {
  return testTitle === undefined ? undefined : `This tests only a part of “${title}”.`;
}

/** How many tests are in each state, as in "4 passed, 1 open". */
export function countOfTests(challenges: readonly Listed[]): string {
  const byState = Map.groupBy(challenges.filter(isTest), ({ state }) => TEST_STATES[state]);
  const counts = (["passed", "failed", "open", "explained"] as const).flatMap((state) => {
    const count = byState.get(state)?.length ?? 0;
    const words = state === "explained" ? "explained but not tested" : state;
    return count > 0 ? `${count} ${words}` : [];
  });
  return counts.join(", ") || "none";
}

/** The logic and the replicas that kata has assumed for the challenges. `assumptions` has the details of steps. */
export function assumedByChallenges({
  challenges,
}: {
  readonly challenges: readonly ChallengeVerdict[];
}): (Diagnostic & { readonly line?: undefined })[] {
  const assumed = challenges.flatMap((it) => it.assumed ?? []);
  return distinctReasons(assumed.filter(({ rule }) => rule !== "assumed-safe"));
}
