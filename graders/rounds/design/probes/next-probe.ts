import { keyEstimates } from "../../../designs/definition/key-estimates.ts";
import type { WorksheetReport } from "../../../designs/grading/worksheet-report.ts";
import { seededNumber } from "../choose-follow-up.ts";
import { completeSheet, gradeNow } from "../grade-round.ts";
import type { Snapshot, UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import type { Probe } from "./probe.ts";
import { weakPoints } from "./weak-points.ts";
import { estimateProbe, faultProbe, growthProbe, twistProbe } from "./write-probe.ts";

/** Within a factor of two, as on a whiteboard. */
const MIN_ESTIMATE_CREDIT = 0.8;

/** The events that open the next question about the candidate's sheet; none if there is nothing to ask. */
export function nextProbe(session: Session, sheet: SheetView): UntimedEvent[] {
  const { probed, section, twist } = session;
  if (twist !== undefined && !probed.has("twist"))
    return [{ kind: "probe", probe: twistProbe(session) }];
  if (section.id === "estimates") return nextEstimate(session, sheet);
  return session.isTesting ? nextWeakPoint(session, sheet) : [];
}

/** Asks for a key estimate that is missing or far off. */
export function nextEstimate(session: Session, sheet: SheetView): UntimedEvent[] {
  const report = gradeNow(session, sheet.text);
  const id = keyEstimates(session.system).find(
    (it) => !session.probed.has(`estimate.${it}`) && !isAboutRight(report, it),
  );
  return id === undefined ? [] : [{ kind: "probe", probe: estimateProbe(session, id) }];
}

/** Asks about the design's weakest point, or brings the twist once the design holds up. */
export function nextWeakPoint(session: Session, sheet: SheetView): UntimedEvent[] {
  const report = gradeNow(session, sheet.text);
  const probe = designProbe(session, report);
  if (probe !== undefined)
    return [
      ...(probe.topic === "silence" ? [] : snapshot(session, "first", sheet)),
      { kind: "probe", probe },
    ];
  return report.design?.missedGates.length === 0 ? bringTwist(session, sheet) : [];
}

/** The next question that the sheet leaves open and that has not been asked yet. */
export function unaskedSilence(session: Session, sheet: SheetView): Probe | undefined {
  const report = gradeNow(session, sheet.text);
  const gates = weakPoints(report).filter(({ fault }) => fault.isGate);
  const point = gates.find(({ key }) => !session.probed.has(key));
  const isDecisive =
    report.diagram.isDrawn && gates.every(({ fault }) => fault.isQuestion === true);
  return isDecisive && point !== undefined ? faultProbe(session, report.design, point) : undefined;
}

/** A session has at most one twist, which changes the requirements. */
export function bringTwist(session: Session, sheet: SheetView): UntimedEvent[] {
  const { system, setup, twist, isReactive } = session;
  if (twist !== undefined || system.twists.length === 0) return [];
  const index = seededNumber(setup.seed, "twist") % system.twists.length;
  if (!isReactive) return [{ kind: "twist", index }];
  // This replaces a snapshot that a crash left without its twist.
  const text = completeSheet(session, sheet.text);
  return [
    { kind: "snapshot", of: "twist", text },
    { kind: "twist", index },
  ];
}

/** Keeps the sheet as it is, unless that has been done. */
export function snapshot(session: Session, of: Snapshot, { text }: SheetView): UntimedEvent[] {
  return session.snapshots.has(of)
    ? []
    : [{ kind: "snapshot", of, text: completeSheet(session, text) }];
}

export function isAboutRight({ estimates }: WorksheetReport, id: string): boolean {
  return estimates.rows.some((row) => row.id === id && row.credit >= MIN_ESTIMATE_CREDIT);
}

function designProbe(session: Session, report: WorksheetReport): Probe | undefined {
  const { design } = report;
  const point = weakPoints(report).find(({ key }) => !session.probed.has(key));
  if (point !== undefined) return faultProbe(session, design, point);
  const isSound = design !== null && design.missedGates.length === 0;
  return isSound && !session.probed.has("growth") ? growthProbe(design) : undefined;
}
