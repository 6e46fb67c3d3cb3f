import type { CountedEffects, Expectation } from "../../problem/scenario.ts";
import { nameKey } from "../compile/program.ts";
import type { Schedule } from "./schedule.ts";
import type { CallState, Sent } from "./world.ts";

/** The counts of calls whose effect is missing from the tables. */
type RecordCount = "unrecordedEffects" | "droppedRecords";

const COUNTED: Record<Exclude<Expectation["count"], RecordCount>, readonly CallState[]> = {
  successes: ["succeeded"],
  refusals: ["refused", "refused and charged", "refused and stored"],
  lostPayments: ["refused and charged"],
  keptUpdates: ["refused and stored"],
};

/** What a run has shown so far. */
interface Observed {
  readonly calls: readonly CallState[];
  readonly sent: readonly Sent[];
  /** Whether nothing more can happen. */
  readonly isOver: boolean;
}

/** The indexes of the calls that an expectation is about. */
export function callsOf({ of }: Expectation, { calls }: Schedule): number[] {
  return calls.flatMap((call, at) =>
    of.some(
      (it) =>
        !("effect" in it) && (it.call ?? call.call) === call.call && (it.by ?? call.by) === call.by,
    )
      ? at
      : [],
  );
}

/** Whether an effect carries these values. It fits a value that it does not carry. */
export function carries({ values }: Sent, wanted: CountedEffects["with"] = {}): boolean {
  return Object.entries(wanted).every(
    ([name, value]) => String(values[nameKey(name)] ?? value) === String(value),
  );
}

export function isCounted({ of }: Expectation, { calls }: Schedule, sent: Sent): boolean {
  const by = calls[sent.call ?? -1]?.by;
  return of.some(
    (it) =>
      "effect" in it && it.effect === sent.effect && (it.by ?? by) === by && carries(sent, it.with),
  );
}

/**
 * The calls that were refused after the provider had moved money for them, and that have not undone it. There are none
 * if a call has succeeded without an effect of its own, since that is a retry, which may have finished their work.
 */
function unrecordedCalls({ calls, sent }: Observed): number[] {
  const kindsOf = (at: number): string[] =>
    sent.filter(({ call, kind }) => call === at && kind !== "").map(({ kind }) => kind);
  if (calls.some((state, at) => state === "succeeded" && kindsOf(at).length === 0)) return [];
  return calls.flatMap((state, at) => {
    const [first, second] = kindsOf(at);
    if (first === undefined || !state.startsWith("refused")) return [];
    const isPaidOut = second === undefined && !["authorize", "charge", "void"].includes(first);
    return state === "refused and charged" || isPaidOut ? [at] : [];
  });
}

function callsWithDroppedRecord({ sent }: Observed): number[] {
  return [...new Set(sent.flatMap(({ call, isRecordDropped }) => (isRecordDropped && call) ?? []))];
}

function isRecordCount(count: Expectation["count"]): count is RecordCount {
  return count === "unrecordedEffects" || count === "droppedRecords";
}

/** Returns the first expectation that can no longer be met. */
export type ExpectationCheck = (observed: Observed) => Expectation | undefined;

export function expectationCheckOf(schedule: Schedule): ExpectationCheck {
  const { never, must } = schedule.scenario;
  // A wrong number of effects says more than an unrecorded one.
  const isLast = ({ count }: Expectation): number => Number(isRecordCount(count));
  const all = [...never, ...must].toSorted((a, b) => isLast(a) - isLast(b));
  const tests = all.map((it) => brokenTestOf(it, schedule));
  return (observed) => all[tests.findIndex((isBroken) => isBroken(observed))];
}

function brokenTestOf(expectation: Expectation, schedule: Schedule): (it: Observed) => boolean {
  const own = callsOf(expectation, schedule);
  const { count: counted } = expectation;
  if (isRecordCount(counted))
    return (observed) => {
      if (!observed.isOver) return false;
      const find = counted === "droppedRecords" ? callsWithDroppedRecord : unrecordedCalls;
      const { length } = find(observed).filter((at) => own.includes(at));
      return "above" in expectation ? length > expectation.above : length < expectation.atLeast;
    };
  const countsEffects = expectation.of.some((it) => "effect" in it);
  // An `authorize` and its `capture` are one payment, so only the most frequent kind of call counts.
  const effectsIn = (sent: readonly Sent[]): number => {
    const kinds = sent.filter((it) => isCounted(expectation, schedule, it)).map(({ kind }) => kind);
    return Math.max(0, ...kinds.map((kind) => kinds.filter((it) => it === kind).length));
  };
  return ({ calls, sent, isOver }) => {
    if ("atLeast" in expectation && countsEffects && !isOver) return false;
    const count = (...states: CallState[]): number =>
      own.filter((at) => states.includes(calls[at] as CallState)).length;
    const observed = count(...COUNTED[counted]) + (countsEffects ? effectsIn(sent) : 0);
    return "above" in expectation
      ? observed > expectation.above
      : observed + count("pending") < expectation.atLeast;
  };
}
