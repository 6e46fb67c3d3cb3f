import { gradeNow } from "../grade-round.ts";
import { followUp } from "../interviewer/next-follow-up.ts";
import { chosenDive } from "../probes/deep-dive/choose-dive.ts";
import { deepDiveOf } from "../probes/deep-dive/dive-topics.ts";
import { judgePrediction, moveOn, settle } from "../probes/follow-probe.ts";
import { nextEstimate, nextWeakPoint, snapshot, nextInDepth } from "../probes/next-probe.ts";
import { type WeakPoint, weakPoints } from "../probes/weak-points.ts";
import { isRunTooLong } from "../probes/why/next-why.ts";
import { faultProbe, faultText, twistProbe } from "../probes/write-probe.ts";
import type { UntimedEvent } from "../session-event.ts";
import type { OpenProbe, Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";

/** What the assistant has made of the candidate's answer. */
export interface Hearing {
  readonly predictedBox?: string | undefined;
  readonly leaveOpen?: boolean | undefined;
  /** The letter of the deep dive that the candidate chose, or the name of one of their boxes. */
  readonly deepDive?: string | undefined;
}

/**
 * Follows up on the open question, or asks the next. Until the candidate has answered, an assistant
 * gets neither the figure to predict nor a later question. Each event must be applied before the next is taken.
 */
export function* advance(
  session: Session,
  sheet: SheetView,
  hearing: Hearing,
): Generator<UntimedEvent> {
  if (session.open !== undefined) yield* followOpen(session, session.open, sheet, hearing);
  if (session.open !== undefined) return;
  if (session.followUp?.isAnswered === false && hearing.leaveOpen !== true) return;
  // Opening a deep dive asks nothing yet, so its first question needs a second look.
  const inDepth = [nextInDepth, nextInDepth];
  const sources = isRunTooLong(session)
    ? [...inDepth, nextEstimate, nextThinPart]
    : [nextEstimate, nextEarlyPart, ...inDepth];
  for (const source of [...sources, nextKnownFault, nextThinPart, nextWeakPoint]) {
    const events = source(session, sheet);
    yield* events;
    if (events.some(({ kind }) => kind === "follow-up")) return;
    if (session.open === undefined && session.twist !== undefined && !session.probed.has("twist"))
      yield { kind: "probe", probe: twistProbe(session) };
    if (session.open !== undefined) return;
  }
  if (!session.isTesting && !session.isInLastSection) yield { kind: "section", id: "deepDive" };
  yield* followUp(session, sheet);
}

function followOpen(
  session: Session,
  open: OpenProbe,
  sheet: SheetView,
  { predictedBox = "", leaveOpen = false, deepDive = "" }: Hearing,
): UntimedEvent[] {
  const { probe, answers, isPredicting } = open;
  if (probe.topic === "choice") {
    const chosen = answers > 0 ? chosenDive(session, sheet, deepDive) : undefined;
    return chosen ?? (leaveOpen ? [moveOn(open)] : []);
  }
  const settled = settle(session, open, sheet);
  if (isPredicting && answers > 0 && settled === undefined)
    return [judgePrediction(open, predictedBox)];
  if (settled !== undefined) return [settled];
  // The candidate may have failed to give a detail before kata came to ask for it.
  const isDetail =
    probe.topic === "silence" ||
    (probe.topic === "estimate" && !sheet.isBlank(probe.key.slice("estimate.".length)));
  if (leaveOpen && isDetail) return [moveOn(open)];
  if (answers === 0) return [];
  if (leaveOpen || probe.topic === "talk") return [moveOn(open)];
  if (probe.topic === "estimate") return [];
  const points = weakPoints(gradeNow(session, sheet.text));
  // A change can break something earlier, which hides the fault that it was meant for.
  const point = points.find(({ key }) => key === probe.key) ?? points[0];
  if (point === undefined) return [];
  return [
    ...(point.fault.isQuestion === true ? [] : snapshot(session, "first", sheet)),
    { kind: "remark", text: `Not settled yet. ${faultText(point)}` },
  ];
}

/** Details come before criticism only for the first design's sake. Once that is kept, a fault matters more. */
function nextKnownFault(session: Session, sheet: SheetView): UntimedEvent[] {
  if (!session.snapshots.has("first")) return [];
  return askFirst(session, sheet, ({ fault }) => fault.isGate && fault.isQuestion !== true);
}

/** No schedule has made the candidate give a data model and an API, and the first design counts them. */
function nextThinPart(session: Session, sheet: SheetView): UntimedEvent[] {
  return askFirst(session, sheet, ({ key }) => key === "part.dataModel" || key === "part.api");
}

/** Before the deep dive has begun, those parts come first. */
function nextEarlyPart(session: Session, sheet: SheetView): UntimedEvent[] {
  return deepDiveOf(session) === undefined ? nextThinPart(session, sheet) : [];
}

function askFirst(
  session: Session,
  sheet: SheetView,
  isWanted: (point: WeakPoint) => boolean,
): UntimedEvent[] {
  const report = gradeNow(session, sheet.text);
  const point = weakPoints(report).find((it) => isWanted(it) && !session.probed.has(it.key));
  return point === undefined ? [] : [{ kind: "probe", probe: faultProbe(session, sheet, point) }];
}
