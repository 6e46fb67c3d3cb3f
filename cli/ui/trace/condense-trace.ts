import type { Trace } from "../../../graders/index.ts";

type Row = Trace["rows"][number];

const MAX_ROWS = 24;
const MAX_FAULTS = 4;
/** What clients and the spec see matters most, then what went wrong on the way. */
const WEIGHT: Readonly<Record<Row["kind"], number>> = {
  client: 3,
  output: 3,
  crash: 3,
  boot: 2,
  note: 2,
  lost: 1,
  write: 1,
  message: 0,
  timer: 0,
};

/**
 * Shortens a trace to fit a screen, or returns it unchanged if it fits. Keeps the last rows, and
 * ranks the others by kind, by whether they mention a value in the failure, and by how late they are.
 */
export function condenseTrace(trace: Trace, failure: string): Trace {
  const { rows, faults } = trace;
  if (rows.length <= MAX_ROWS && faults.length <= MAX_FAULTS) return trace;
  const named = new Set(valuesIn(failure).filter((value) => !trace.lanes.includes(value)));
  const weigh = ({ kind, lane, text }: Row, index: number): number => {
    if (index >= rows.length - 3) return Infinity;
    // A note on how many rows are left out would no longer be true.
    if (lane === "") return -1;
    const isNamed = valuesIn(text).some((value) => named.has(value));
    return WEIGHT[kind] + (isNamed ? 2 : 0) + (3 * index) / rows.length;
  };
  const weights = rows.map(weigh);
  const heaviest = [...rows.keys()]
    .sort((a, b) => Number(weights[b]) - Number(weights[a]))
    .slice(0, MAX_ROWS);
  const more = `… and ${faults.length - MAX_FAULTS + 1} more`;
  return {
    ...trace,
    rows: rows.filter((_, index) => heaviest.includes(index)),
    faults: faults.length <= MAX_FAULTS ? faults : [...faults.slice(0, MAX_FAULTS - 1), more],
    hidden: 0,
  };
}

/** Words with a digit: `v15`, `t2`, `7`. */
function valuesIn(text: string): string[] {
  return text.split(/\W+/).filter((word) => /\d/.test(word));
}
