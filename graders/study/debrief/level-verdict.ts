import { PASS_MARK_PERCENT } from "../../designs/judge/points/pass-mark.ts";
import { RESULT_STATES } from "../../rounds/design/report/result-states.ts";
import type { Level } from "../../rounds/design/session-event.ts";
import type { ChallengeResult, Results } from "./challenge-results.ts";

/** Whether a mock interview met the level that it was held at. */
export interface LevelVerdict {
  readonly level: Level;
  readonly isMet: boolean;
  /** Whether it is one of the two interviews that move the candidate up a level. Such an interview always meets its level. */
  readonly countsForPromotion: boolean;
  readonly rule: string;
  readonly missing: readonly string[];
}

/** How many challenges a candidate whose first design fails may fix alone, and with help. */
const ALLOWANCES = {
  mid: { fixed: Infinity, helped: 1, words: "with help on at most one challenge" },
  senior: { fixed: 2, helped: 0, words: "after you fix at most two challenges alone" },
} as const;

/** @param firstPoints undefined if a person led the interview */
export function levelVerdict(
  level: Level,
  points: number,
  firstPoints: number | undefined,
  { challenges, basics }: Results,
): LevelVerdict {
  const countsForPromotion = (firstPoints ?? points) >= PASS_MARK_PERCENT;
  const allowance = level === "staff" ? undefined : ALLOWANCES[level];
  const beyond = (allowed: number, state: ChallengeResult["state"]): string[] => {
    const titles = [...basics, ...challenges].flatMap((it) => (it.state === state ? it.title : []));
    return titles.length > allowed ? [`${RESULT_STATES[state].label}: ${titles.join("; ")}.`] : [];
  };
  const missing: string[] = [];
  if (!countsForPromotion) {
    if (points < PASS_MARK_PERCENT) missing.push("Your final design does not pass.");
    else if (allowance === undefined) missing.push("Your first design did not pass.");
    missing.push(...beyond(allowance?.fixed ?? 0, "fixed"));
    missing.push(...beyond(allowance?.helped ?? 0, "with-help"));
  }
  const orElse = allowance === undefined ? "" : `, or your final design ${allowance.words}`;
  const rule =
    firstPoints === undefined
      ? "When a person interviews you, kata sees only your final design, which must pass."
      : `To meet the ${level} bar, your first design must pass${orElse}.`;
  return { level, isMet: missing.length === 0, countsForPromotion, rule, missing };
}
