import type { Compilation } from "../../execute/compile/compile-plan.ts";
import type { Doubt, Plan } from "../../execute/compile/program.ts";
import type { Trace } from "../../execute/scenarios/run-scenarios.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { Run } from "../../model/run.ts";

/** What kata has not run or was not told, and might have prevented a failure. A failure counts only if there is nothing. */
export function doubtsAbout(trace: Trace, run: Run, { doubts, plan }: Compilation): OpenPoint[] {
  const points = doubts.filter((it) => mayPrevent(it, trace)).map(({ point }) => point);
  return run.wrong?.expectedReply?.isSuccess === true
    ? [...points, ...unstatedStart(run, plan)]
    : points;
}

function mayPrevent({ prevents, after }: Doubt, { broken, events, machine }: Trace): boolean {
  const calls = new Set(events.flatMap(({ process }) => process?.call ?? []));
  const requests = [...calls].map((at) => machine.schedule.calls[at]?.call ?? "");
  const follows = (earlier: readonly string[]): boolean =>
    earlier.some((it) => after.length === 0 || after.includes(it));
  if (prevents === "anything") return follows(requests);
  if (prevents === "lost payment") return broken?.count === "lostPayments" && follows(requests);
  // A job can prevent the last call's refusal only if an earlier call gave it work, and time has passed.
  const hasWaited = events.some(({ result }) => result.kind === "clock");
  return broken !== undefined && "atLeast" in broken && hasWaited && follows(requests.slice(0, -1));
}

/**
 * Asks for the starting values that kata took to be NULL, if they alone turned the first call away. With
 * `WHERE heldUntil < now()`, a new seat may well have a deadline in the past.
 */
function unstatedStart(
  { steps, stored, wrong, start: state }: Run,
  { startRows }: Plan,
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
          params: { table, column, state },
          line: step?.at?.line,
          answers: ["NULL", "now() - interval '1 day'"],
        })),
    );
}
