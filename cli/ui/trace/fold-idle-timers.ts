import type { Trace } from "../../../graders/model/index.ts";

type Row = Trace["rows"][number];

const MIN_FOLDED = 3;

/** Replaces each run of timers that sent, stored and output nothing with one row that counts them. */
export function foldIdleTimers(trace: Trace): Trace {
  const active = new Set(
    trace.rows.flatMap(({ kind, lane, at, from, sentAt }) => {
      if (kind === "timer") return [];
      return from === undefined ? `${lane} ${at}` : `${from} ${sentAt}`;
    }),
  );
  const rows: Row[] = [];
  let idle: Row[] = [];
  for (const [index, row] of trace.rows.entries()) {
    // The last row may be a timer whose handler threw.
    const isLast = index === trace.rows.length - 1;
    if (row.kind === "timer" && !isLast && !active.has(`${row.lane} ${row.at}`)) {
      idle.push(row);
      continue;
    }
    rows.push(...fold(idle), row);
    idle = [];
  }
  return { ...trace, rows };
}

function fold(idle: Row[]): Row[] {
  const [first] = idle;
  if (first === undefined || idle.length < MIN_FOLDED) return idle;
  const text = `${idle.length} timers send and store nothing, ${first.at} to ${idle.at(-1)?.at} ms`;
  return [{ at: first.at, lane: "", kind: "timer", text }];
}
