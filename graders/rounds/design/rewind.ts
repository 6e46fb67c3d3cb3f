import type { SessionEvent } from "./session-event.ts";

/** What is true of the conversation, whatever was on the board. */
const LASTING: readonly SessionEvent["kind"][] = ["question", "paused", "continued"];

/** The index at which the interviewer began to change the board, after the candidate's last message. */
export function drawingStart(events: readonly SessionEvent[]): number | undefined {
  const turnStart = events.findLastIndex(
    (it) =>
      it.kind === "handover" ||
      it.kind === "done" ||
      (it.kind === "turn" && it.speaker === "candidate"),
  );
  const first = events.findIndex(
    ({ kind }, at) => at > turnStart && (kind === "drawn" || kind === "undone"),
  );
  if (first === -1) return undefined;
  // The copies of the changed sheet are logged before the change itself.
  return events.findLastIndex(({ kind }, at) => at < first && kind !== "snapshot") + 1;
}

/**
 * The events as if the interviewer had drawn nothing since the candidate's last message: without the
 * drawings, and without the results, questions and copies of the sheet that followed from them.
 * Each event keeps its index, which is its position in the log. Undefined if nothing was drawn.
 */
export function rewind(events: readonly SessionEvent[]): SessionEvent[] | undefined {
  const start = drawingStart(events);
  if (start === undefined) return undefined;
  const kept = events.slice(0, start);
  let isSameQuestion = true;
  for (const event of events.slice(start)) {
    const { kind, at, epochMs } = event;
    const times = { at, ...(epochMs !== undefined && { epochMs }) };
    if (kind === "probe" || kind === "follow-up") isSameQuestion = false;
    // Without its number, a reply belongs to the question that is open again.
    if (kind === "turn") kept.push({ ...times, kind, speaker: event.speaker, text: event.text });
    else if (LASTING.includes(kind) || (kind === "hint" && isSameQuestion)) kept.push(event);
    else kept.push({ ...times, kind: "void" });
  }
  return kept;
}

/** A log as its session has it, for a reader that needs no session. */
export function countingEvents(log: readonly SessionEvent[]): SessionEvent[] {
  let events: SessionEvent[] = [];
  for (const event of log) {
    if (event.kind === "rewound") events = rewind(events) ?? events;
    events.push(event);
  }
  return events;
}
