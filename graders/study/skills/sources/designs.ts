import { sum } from "../../../designs/quantity/score.ts";
import type { Context } from "../../../model/context.ts";
import { instantOf } from "../../../model/instant.ts";
import { type CalendarDate, dateOf } from "../../calendar-date.ts";
import { readWalkThroughLog } from "../../walk-throughs/walk-through-log.ts";
import { isChallengeItem } from "../../../designs/task/challenge-item.ts";
import type { Skill } from "../../../designs/task/skills.ts";
import type { Discount, Evidence, Trial } from "../evidence.ts";
import {
  type Attempt,
  attemptsOf,
  isDrawnIn,
  standingEntries,
} from "../first-designs/design-attempts.ts";
import type { Judged } from "../first-designs/design-log.ts";
import { readWholeDesignLog } from "../first-designs/unlogged-designs.ts";

/** An interviewer remembers one double booking, however many other requests are safe. */
const MAX_SCORE_WITH_MISTAKE = 0.5;

const ENOUGH_CHECKS = 3;

/** These are written, so they do not depend on how many requests are drawn. */
const WRITTEN_SKILLS: ReadonlySet<Skill> = new Set(["estimating", "apis"]);

/** One piece for each skill that an attempt at a design put to the test. */
export async function readDesignEvidence(
  ctx: Context,
  workspace: string,
  before: CalendarDate,
): Promise<Evidence[]> {
  const log = (await readWholeDesignLog(ctx, workspace)).filter(({ at }) => dateOf(at) < before);
  const attempts = attemptsOf(log);
  const looks = [
    ...log.filter(({ kind }) => kind === "answer-seen"),
    ...readWalkThroughLog(ctx, workspace).map(({ system, at }) => ({ system, at: instantOf(at) })),
  ];
  return attempts.flatMap((attempt) => {
    const others = attempts.filter((it) => it !== attempt).flatMap(({ entries }) => entries);
    return evidenceOf(attempt, (entry) => {
      const isEarlier = (it: (typeof looks)[number]): boolean =>
        it.system === entry.system && Number(it.at) < Number(entry.at);
      const applies: Partial<Record<Discount, boolean>> = {
        untimed: entry.folder === undefined,
        revised: attempt.mayBeRevised,
        "answer-seen": entry.isCopy === true || looks.some(isEarlier),
        hint: entry.hasHints === true || entry.trials.some(({ withHelp }) => withHelp === true),
        repeat: others.some((it) => isEarlier(it) && isDrawnIn(it)),
      };
      return (Object.keys(applies) as Discount[]).filter((it) => applies[it]);
    });
  });
}

/** What the user did for a skill before any further help is their first design, so the rest is left out. */
function evidenceOf(attempt: Attempt, discountsOf: (entry: Judged) => Discount[]): Evidence[] {
  const standing = standingEntries(attempt);
  const skills = new Set(standing.flatMap(({ trials }) => trials.map(({ skill }) => skill)));
  return [...skills].flatMap((skill) => {
    const ownTrials = (entry: Judged): Trial[] => entry.trials.filter((it) => it.skill === skill);
    const entries = standing.map((it) => ({ ...it, trials: ownTrials(it) }));
    const own = entries.filter(({ trials }) => trials.length > 0);
    const [help = []] = own.map(discountsOf);
    const isUnaided = (entry: Judged): boolean => discountsOf(entry).length <= help.length;
    const counted = own.filter(isUnaided);
    const trials = counted.flatMap(ownTrials);
    const score = scoreOf(trials);
    const discounts = [...help];
    // A small design can avoid mistakes by luck, but a mistake in it is still a whole mistake.
    const isFlawless = trials.every((it) => it.score > 0);
    if (isFlawless && !WRITTEN_SKILLS.has(skill) && entries.findLast(isUnaided)?.drawnShare !== 1)
      discounts.push("partial");
    // A challenge groups several checks.
    if (isFlawless && trials.length < ENOUGH_CHECKS && !trials.some(isChallengeItem))
      discounts.push("few-checks");
    const tried = attempt.entries.flatMap((it) => [...it.trials, ...(it.fixed ?? [])]);
    const withHelp = tried.some((it) => it.skill === skill && it.withHelp);
    return counted.slice(-1).map(({ system, title, folder, at }): Evidence => {
      const origin: Evidence["origin"] =
        folder === undefined ? { kind: "design", system } : { kind: "round", folder };
      return { skill, at, title, origin, score, discounts, trials, ...(withHelp && { withHelp }) };
    });
  });
}

function scoreOf(trials: readonly Trial[]): number {
  const scores = trials.map(({ score }) => score);
  return Math.min(sum(scores) / scores.length, scores.includes(0) ? MAX_SCORE_WITH_MISTAKE : 1);
}
