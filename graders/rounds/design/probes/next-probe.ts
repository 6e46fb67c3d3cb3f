import type { DeepDive } from "../../../designs/task/interview-parts.ts";
import { keyEstimates } from "../../../designs/task/key-estimates.ts";
import type { WorksheetReport } from "../../../designs/review/points/worksheet-report.ts";
import { seededNumber } from "../choose-follow-up.ts";
import { completeSheet, gradeNow } from "../grade-round.ts";
import { type OwnDesign, ownDesign } from "../own-design.ts";
import type { Snapshot, UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { openDeepDive } from "./deep-dive/choose-dive.ts";
import { isAbout, talkOnTopic, whyOnTopic } from "./deep-dive/dive-questions.ts";
import { deepDiveOf, topicWithId } from "./deep-dive/dive-topics.ts";
import { type Probe, asking } from "./probe.ts";
import { scaleEstimates } from "./scale-estimates.ts";
import { weakPoints } from "./weak-points.ts";
import { isRunTooLong, isWhyOwed, nextWhyOrDecision, wasLastWhy } from "./why/next-why.ts";
import { estimateProbe, faultProbe, growthProbe, twistProbe } from "./write-probe.ts";

/** Within a factor of two, as on a whiteboard. */
const MIN_ESTIMATE_CREDIT = 0.8;
/** How many questions stay on the topic of the first deep dive. */
const DIVE_QUESTIONS = 3;

/** The events that open the next question about the candidate's sheet; none if there is nothing to ask. */
export function nextProbe(session: Session, sheet: SheetView): UntimedEvent[] {
  const { probed, section, twist } = session;
  if (twist !== undefined && !probed.has("twist"))
    return [{ kind: "probe", probe: twistProbe(session) }];
  if (section.id === "estimates") return nextEstimate(session, sheet);
  if (section.id === "wrapUp" && isWhyOwed(session))
    return asking(nextWhyOrDecision(session, sheet));
  if (!session.isTesting) return [];
  const events = nextInDepth(session, sheet);
  return events.length > 0 ? events : nextWeakPoint(session, sheet);
}

/**
 * What comes before the next weak point, if anything: the first deep dive, and questions about the
 * candidate's own choices. A few open details of the drawing are cleared up before either.
 */
export function nextInDepth(session: Session, sheet: SheetView): UntimedEvent[] {
  const design = ownDesign(session, sheet);
  if (design === undefined) return [];
  const dive = deepDiveOf(session);
  if (dive === undefined) {
    const isDue = isRunTooLong(session) || isLate(session) || !isUnclear(session, design.report);
    return isDue ? openDeepDive(session, design) : [];
  }
  const since = session.events.slice(session.events.indexOf(dive));
  const asked = since.filter(({ kind }) => kind === "probe" || kind === "follow-up").length;
  const topic = topicWithId(session.system, dive.id, dive.title);
  const onTopic = asked < DIVE_QUESTIONS ? nextOnTopic(session, sheet, design, topic) : [];
  if (onTopic.length > 0) return onTopic;
  if (!isWhyOwed(session) && !isRunTooLong(session)) return [];
  return asking(nextWhyOrDecision(session, sheet));
}

/** Alternates between the candidate's choices and the topic's other questions, its faults first. */
function nextOnTopic(
  session: Session,
  sheet: SheetView,
  design: OwnDesign,
  topic: DeepDive,
): UntimedEvent[] {
  const { report } = design;
  const why = asking(whyOnTopic(session, design, topic));
  const isUrgent = isWhyOwed(session) && isLate(session);
  if (why.length > 0 && (isUrgent || !wasLastWhy(session))) return why;
  if (isUrgent) return [];
  // Criticism fixes the first design, so it waits until the sheet's open details are in.
  const mayCriticize = session.snapshots.has("first") || !isUnclear(session, report);
  const point = weakPoints(report).find(
    (it) =>
      isAbout(topic, it) &&
      !session.probed.has(it.key) &&
      (mayCriticize || it.fault.isQuestion === true),
  );
  if (point !== undefined) return ask(session, sheet, faultProbe(session, sheet, point));
  const talk = talkOnTopic(session, design, topic);
  return talk === undefined ? why : [talk];
}

/** Whether half of the deep dive's time is gone. A question that gets no answer takes minutes. */
function isLate(session: Session): boolean {
  const { isTesting, section, sectionMs, at } = session;
  return isTesting && (section.id !== "deepDive" || session.usedAt(at) >= sectionMs / 2);
}

/** Whether the next weak point is something that the sheet leaves open, rather than a fault. */
function isUnclear({ probed }: Session, report: WorksheetReport): boolean {
  return weakPoints(report).find(({ key }) => !probed.has(key))?.fault.isQuestion === true;
}

/** Criticism is preceded by a copy of the first design. */
function ask(session: Session, sheet: SheetView, probe: Probe): UntimedEvent[] {
  const kept = probe.topic === "silence" ? [] : snapshot(session, "first", sheet);
  return [...kept, { kind: "probe", probe }];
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
  const probe = designProbe(session, sheet, report);
  if (probe !== undefined) return ask(session, sheet, probe);
  return report.design?.missedGates.length === 0 ? bringTwist(session, sheet) : [];
}

/**
 * The next question that the sheet leaves open, if only such questions keep it from a pass.
 * @param repeats how often a question that was left open may come again
 */
export function unaskedSilence(session: Session, sheet: SheetView, repeats = 0): Probe | undefined {
  const report = gradeNow(session, sheet.text);
  const gates = weakPoints(report).filter(({ fault }) => fault.isGate);
  const timesAsked = (key: string): number =>
    session.events.filter((it) => it.kind === "probe" && it.probe.key === key).length;
  const point = gates.find(({ key }) => !session.probed.has(key) || timesAsked(key) <= repeats);
  const isDecisive =
    report.diagram.isDrawn && gates.every(({ fault }) => fault.isQuestion === true);
  return isDecisive && point !== undefined ? faultProbe(session, sheet, point) : undefined;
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
    ...scaleEstimates(session, sheet, system.twists[index]?.set ?? {}),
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

function designProbe(
  session: Session,
  sheet: SheetView,
  report: WorksheetReport,
): Probe | undefined {
  const { design } = report;
  const point = weakPoints(report).find(({ key }) => !session.probed.has(key));
  if (point !== undefined) return faultProbe(session, sheet, point);
  const isSound = design !== null && design.missedGates.length === 0;
  return isSound && !session.probed.has("growth") ? growthProbe(design) : undefined;
}
