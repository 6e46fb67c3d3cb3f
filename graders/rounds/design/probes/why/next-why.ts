import { ownDesign } from "../../own-design.ts";
import type { Session } from "../../session.ts";
import type { SheetView } from "../../sheet-view.ts";
import type { Probe } from "../probe.ts";
import { chooseWhy, isWhy, whyProbe, whyQuestions, whysAsked } from "./choose-why.ts";
import { openDecision } from "./decision-questions.ts";

/** Every round asks at least this many, and fills spare time with more, up to the maximum. */
const WHYS = { min: 2, max: 5 };
/** The most questions in a row that are settled on the sheet, not by an explanation. */
const MAX_MECHANICAL_RUN = 3;

/** Decisions that were made on the spot count only once the round has no room for more. */
export function isWhyOwed(session: Session): boolean {
  const own = whysAsked(session).filter(({ boxes }) => boxes.length > 0);
  return own.length < WHYS.min && hasRoomForWhy(session);
}

export function hasRoomForWhy(session: Session): boolean {
  return whysAsked(session).length < WHYS.max;
}

export function wasLastWhy({ events }: Session): boolean {
  const last = events.findLast((it) => it.kind === "probe" || it.kind === "follow-up");
  return last?.kind === "probe" && isWhy(last.probe);
}

/** Whether kata has asked too many questions in a row without letting the candidate explain anything. */
export function isRunTooLong({ events, isAssisted }: Session): boolean {
  const start = events.findLastIndex(
    (it) =>
      it.kind === "follow-up" ||
      (it.kind === "probe" && it.probe.topic === "talk") ||
      // The candidate leads while drawing. An assistant goes back to that section for any question about a step.
      (it.kind === "section" && it.id === "highLevel" && !isAssisted),
  );
  const run = events
    .slice(start + 1)
    .filter((it) => it.kind === "probe" && it.probe.topic !== "choice");
  return run.length >= MAX_MECHANICAL_RUN;
}

/** A question about a choice on the sheet. */
export function nextWhy(session: Session, sheet: SheetView): Probe | undefined {
  const design = ownDesign(session, sheet);
  const why = design && chooseWhy(session, whyQuestions(design));
  return why && whyProbe(why);
}

/** The same, or else one of the system's decisions, which the candidate then makes on the spot. */
export function nextWhyOrDecision(session: Session, sheet: SheetView): Probe | undefined {
  const { decisions } = session.system;
  const open = (isDeep: boolean): Probe | undefined => {
    const why = chooseWhy(
      session,
      decisions.filter(({ deep }) => deep === isDeep).map(openDecision),
    );
    return why && whyProbe(why);
  };
  return nextWhy(session, sheet) ?? open(true) ?? open(false);
}
