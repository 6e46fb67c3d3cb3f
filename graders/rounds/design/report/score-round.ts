import { PASS_MARK_PERCENT } from "../../../designs/judge/points/pass-mark.ts";
import type { WorksheetReport } from "../../../designs/judge/points/worksheet-report.ts";
import { challengesOf } from "../../../designs/problem/default-challenges.ts";
import type { System } from "../../../designs/problem/system.ts";
import { firstSheet } from "../first-design/first-sheet.ts";
import { completeSheet, gradeSheet } from "../grade-round.ts";
import type { Session } from "../session.ts";
import { exchangesOf } from "./exchanges.ts";

export interface RoundScore {
  readonly system: System;
  /** Out of 100. */
  readonly points: number;
  /** The design before any question could lead to a repair; undefined for a scripted interview. */
  readonly first: WorksheetReport | undefined;
  readonly final: WorksheetReport;
  /** The grade that counts: the better of those before and after the twist, so that a twist never costs points. */
  readonly best: WorksheetReport;
  /** What was graded, with the answers from the conversation. */
  readonly sheets: { readonly first: string | undefined; readonly final: string };
}

export function scoreRound(session: Session, sheet: string): RoundScore {
  const sheets = {
    first: session.isReactive ? firstSheet(session, sheet) : undefined,
    final: completeSheet(session, sheet),
  };
  const unasked = unaskedChallenges(session);
  const final = gradeSheet(session, sheets.final, session.change?.set, unasked);
  const atTwist = session.snapshots.get("twist");
  const before = atTwist === undefined ? final : gradeSheet(session, atTwist, {}, unasked);
  const best = before.total.points > final.total.points ? before : final;
  const first =
    sheets.first === undefined ? undefined : gradeSheet(session, sheets.first, {}, unasked);
  return {
    system: session.system,
    points: pointsOf(best),
    first,
    final,
    best,
    sheets,
  };
}

/** The IDs of the challenges in which kata has asked for no detail and no fix. With a person as the interviewer, all. */
function unaskedChallenges(session: Session): string[] {
  const asked = exchangesOf(session).exchanges.flatMap(({ probe }) =>
    probe?.topic === "talk" ? [] : probe?.entry,
  );
  return challengesOf(session.system.design).flatMap(({ id }) => (asked.includes(id) ? [] : id));
}

/** Whether an interview ended in the first third of its time, without a pass. */
export function isAbandoned(points: number, minutes: number, plannedMinutes: number): boolean {
  return points < PASS_MARK_PERCENT && 3 * minutes < plannedMinutes;
}

export function pointsOf({ total }: WorksheetReport): number {
  return Math.round((100 * total.points) / total.of);
}

/** A sentence with the first design's score, if a first design was drawn. */
export function firstDesignFacts({ first }: RoundScore): string[] {
  return first?.diagram.isDrawn === true
    ? [`Your first design, before the interviewer questioned it, scored ${pointsOf(first)} of 100.`]
    : [];
}
