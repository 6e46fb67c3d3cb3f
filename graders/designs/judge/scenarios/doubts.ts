import type { Compilation } from "../../execute/compile/compile-plan.ts";
import type { Doubt, Plan } from "../../execute/compile/program.ts";
import { type StartState, stateOf } from "../../execute/compile/start-state.ts";
import { isCounted } from "../../execute/scenarios/expectations.ts";
import type { Searched, Trace } from "../../execute/scenarios/run-scenarios.ts";
import type { Schedule } from "../../execute/scenarios/schedule.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { Run } from "../../model/run.ts";
import type { Expectation } from "../../problem/scenario.ts";

/** What kata has not run or was not told, and might have prevented a failure. A failure counts only if there is nothing. */
export function doubtsAbout(
  trace: Trace,
  run: Run,
  { doubts, plan }: Compilation,
  start: StartState,
): OpenPoint[] {
  const possible = doubts.filter((it) => mayPrevent(it, trace)).map(({ point }) => point);
  const points = withSkippedRefund(possible, trace, plan);
  return run.wrong?.expectedReply?.isSuccess === true
    ? [
        ...points,
        ...unstatedStart(run, plan, start),
        ...(missAfterRecord(trace) ?? missOnEmptyTable(trace, plan)),
        ...maximumOfNothing(trace, plan),
      ]
    : points;
}

/**
 * Whether a retry alone has caused a failure: the request had its effect before any time passed, and all scenarios
 * without a retry pass. A job that kata cannot run is then no excuse, since a retry must take effect only once.
 */
export function needsNoJob({ events }: Trace, searched: readonly Searched[]): boolean {
  const plain = searched.filter(({ machine }) => machine.schedule.scenario.isRetry !== true);
  const first = events.find(({ sent, result }) => sent !== undefined || result.kind === "clock");
  return (
    first?.sent !== undefined &&
    plain.length > 0 &&
    plain.every(({ exploration, points }) => exploration.failing === 0 && points.length === 0)
  );
}

/**
 * Points at the write whose default stop skips the request's own refund, in place of a job that might refund. It also
 * does so in `a + b`, where the block below tests only `b`, but may be meant for both.
 */
function withSkippedRefund(
  points: OpenPoint[],
  { broken, events }: Trace,
  plan: Plan,
): OpenPoint[] {
  const { process } = events.find(({ ends }) => ends === "refused and charged") ?? {};
  if (broken?.count !== "lostPayments" || process === undefined) return points;
  const { instruction: write } =
    events.findLast((it) => it.stopsByDefault && it.process?.session === process.session) ?? {};
  if (write?.op !== "statement") return points;
  const { code = [] } = plan.programs[process.program] ?? {};
  const { line } = write;
  const refunds = code.some((it) => it.op === "effect" && it.action === "refund" && it.line > line);
  const isJoined = code.some(
    (it) => it.op === "statement" && it.line === line && it.onMiss === "test",
  );
  const others = points.filter(({ rule }) => rule !== "refund-not-run");
  return refunds && (isJoined || others.length < points.length)
    ? [...others, { rule: "refund-not-reached", params: { table: write.statement.table }, line }]
    : points;
}

function mayPrevent({ prevents, after }: Doubt, { broken, events, machine }: Trace): boolean {
  const calls = new Set(events.flatMap(({ process }) => process?.call ?? []));
  const requests = [...calls].map((at) => machine.schedule.calls[at]?.call ?? "");
  const follows = (earlier: readonly string[]): boolean =>
    earlier.some((it) => after.length === 0 || after.includes(it));
  if (prevents === "anything") return follows(requests);
  if (prevents === "failed retry") return machine.schedule.scenario.isRetry === true;
  if (prevents === "repeated effect")
    return broken !== undefined && "above" in broken && repeats(broken, machine.schedule, events);
  if (prevents === "lost payment") return broken?.count === "lostPayments" && follows(requests);
  // A job can prevent the last call's refusal only if an earlier call gave it work, and time has passed.
  const hasWaited = events.some(({ result }) => result.kind === "clock");
  const earlier =
    broken?.of.some((it) => "effect" in it) === true ? requests : requests.slice(0, -1);
  return broken !== undefined && "atLeast" in broken && hasWaited && follows(earlier);
}

/**
 * Asks about a default stop after a write that has succeeded, if its table has never had a row. A cancellation, for
 * example, may find no runs to cancel.
 */
function missOnEmptyTable({ events }: Trace, { startRows }: Plan): OpenPoint[] {
  const { instruction: it, process } =
    events.findLast(({ stopsByDefault }) => stopsByDefault) ?? {};
  if (it?.op !== "statement" || it.statement.effect === "insert") return [];
  const { table } = it.statement;
  const writes = events.filter(({ result }) => result.kind === "changed" && result.rows > 0);
  const hasRows =
    startRows.some((row) => row.table === table) ||
    writes.some(({ instruction: own }) => own?.op === "statement" && own.statement.table === table);
  const hasWritten = writes.some((own) => own.process?.session === process?.session);
  return hasWritten && !hasRows
    ? [{ rule: "state-the-condition", params: { lacks: "miss", data: table }, line: it.line }]
    : [];
}

/**
 * Asks about a default stop at a further write, after a call has begun to record its effect. Such a write may well be
 * meant to change nothing, like one that marks a payment as fully refunded.
 */
function missAfterRecord({ broken, events }: Trace): OpenPoint[] | undefined {
  if (broken?.count !== "unrecordedEffects") return undefined;
  for (const [at, { sent }] of events.entries()) {
    const later = sent && events.slice(at).filter(({ process }) => process?.call === sent.call);
    const { instruction: it, result } = later?.find(({ stopsByDefault }) => stopsByDefault) ?? {};
    if (it?.op !== "statement" || it.isRecord || result?.kind !== "changed") continue;
    if (later?.some((own) => own.result.kind === "changed" && own.result.rows > 0) !== true)
      continue;
    const params = { lacks: "further miss", data: it.statement.table } as const;
    return [{ rule: "state-the-condition", params, line: it.line }];
  }
  return undefined;
}

/** Asks for a starting row if nothing has been written, and a call was turned away over the `max()` of an empty table. */
function maximumOfNothing({ events }: Trace, { startRows }: Plan): OpenPoint[] {
  if (events.some(({ result }) => result.kind === "changed" && result.rows > 0)) return [];
  return events.flatMap(({ instruction: it }): OpenPoint[] => {
    if (it?.op !== "statement") return [];
    const { table, returns = [] } = it.statement;
    const isMaximum = returns.some(({ value }) => value.kind === "call" && value.name === "max");
    return isMaximum && startRows.every((row) => row.table !== table)
      ? [{ rule: "state-the-condition", params: { lacks: "start", data: table }, line: it.line }]
      : [];
  });
}

/** Whether a run has more than one of the effects that an expectation counts. */
function repeats(broken: Expectation, schedule: Schedule, events: Trace["events"]): boolean {
  return (
    events.filter(({ sent }) => sent !== undefined && isCounted(broken, schedule, sent)).length > 1
  );
}

/**
 * Asks for the starting values that kata took to be NULL, if they alone turned the first call away. With
 * `WHERE heldUntil < now()`, a new seat may well have a deadline in the past.
 */
function unstatedStart(
  { steps, stored, wrong }: Run,
  { startRows }: Plan,
  state: StartState,
): OpenPoint[] {
  const step = steps[wrong?.index ?? -1];
  const comparisons = step?.code.flat().filter((it) => it.kind === "comparison") ?? [];
  const isFirstCall = steps.slice(0, wrong?.index).every(({ told }) => told === undefined);
  if (!isFirstCall || comparisons.some(({ result }) => result === "false")) return [];
  const names = comparisons.flatMap(({ text, result }) =>
    result === "unknown" ? text.split(/\W+/) : [],
  );
  return stored
    .filter(({ table }) => startRows.some((it) => it.table === table))
    .flatMap(({ table, columns, start = [] }) =>
      columns
        .filter(
          (column, at) =>
            start[at]?.value === "NULL" && !start[at].isStated && names.includes(column),
        )
        .map((column): OpenPoint => ({
          rule: "ask-start-value",
          params: { table, column, ...stateOf(state) },
          line: step?.at?.line,
          answers: ["NULL", "now() - interval '1 day'"],
        })),
    );
}
