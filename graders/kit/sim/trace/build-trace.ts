import type { Run } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import type { EventKind, TraceEvent } from "../trace-event.ts";
import { causalCone } from "./causal-cone.ts";
import { label } from "./label.ts";
import { formatFault } from "./format-fault.ts";

/** How a trace row is drawn. */
export type RowKind =
  "message" | "lost" | "timer" | "boot" | "crash" | "write" | "output" | "client" | "note";

/** One row of a trace. It is drawn as an arrow if it has a sender. */
export interface TraceRow {
  /** True time, in ms. For a message, its arrival time. */
  readonly at: number;
  /** The node or client that it happens to. */
  readonly lane: string;
  readonly kind: RowKind;
  readonly text: string;
  readonly from?: string;
  readonly sentAt?: number;
}

/** A readable summary of a run: the events that led to its outcome, and a count of the rest. */
export interface Trace {
  /** `3 nodes, 5 ms a message, seed 7`. */
  readonly setting: string;
  readonly faults: string[];
  readonly lanes: string[];
  readonly rows: TraceRow[];
  readonly hidden: number;
}

const MAX_ROWS = 60;
/** When a long trace has no `end` event, this many rows come from its beginning. */
const FIRST_ROWS = 40;

/**
 * Builds the trace of a recorded run. With `end`, an event number, it includes only what led to
 * that event. Otherwise it includes what led to outputs, replies, timeouts and faults.
 */
export function buildTrace(scenario: Scenario<unknown, unknown>, run: Run, end?: number): Trace {
  const { trace } = run;
  const past = end === undefined ? trace : trace.filter(({ index }) => index <= end);
  const roots =
    end === undefined
      ? past.filter(({ kind }) => NOTABLE_KINDS.includes(kind)).map(({ index }) => index)
      : [end];
  const cone = causalCone(past, roots);
  const byIndex = new Map(trace.map((event) => [event.index, event]));
  const coneRows = cone.flatMap((event) => rowOf(event, byIndex) ?? []);
  const rows = fold(coneRows, end === undefined ? FIRST_ROWS : 0);
  if (end === undefined) rows.push({ at: run.endedAt, lane: "", kind: "note", text: endOf(run) });
  const lanes = new Set(rows.flatMap(({ lane, from = lane }) => [lane, from]));
  lanes.delete("");
  return {
    setting: settingOf(scenario),
    faults: scenario.faults.map(formatFault),
    lanes: [...lanes].toSorted(byLane),
    rows,
    hidden: past.filter((event) => rowOf(event, byIndex) !== undefined).length - coneRows.length,
  };
}

function endOf({ outcome, endedAt }: Run): string {
  return outcome === "idle"
    ? `nothing more happens after ${endedAt} ms`
    : `the run ends at ${endedAt} ms`;
}

/** Keeps the first and last rows, with a note on how many are omitted between them. */
function fold(rows: readonly TraceRow[], first: number): TraceRow[] {
  if (rows.length <= MAX_ROWS) return [...rows];
  const last = rows.slice(first - MAX_ROWS);
  const text = `… ${rows.length - MAX_ROWS} rows are left out here`;
  return [...rows.slice(0, first), { at: last[0]?.at ?? 0, lane: "", kind: "note", text }, ...last];
}

/** The events worth showing when no single event ended the run. */
const NOTABLE_KINDS: readonly EventKind[] = [
  "emit",
  "return",
  "give-up",
  "unreachable",
  "crash",
  "boot",
  "lost",
  "pause",
  "skew",
];

const EFFECTS: Readonly<Record<string, string>> = { commit: "write", recv: "message" };

function rowOf(event: TraceEvent, byIndex: ReadonlyMap<number, TraceEvent>): TraceRow | undefined {
  const { at, node: lane, kind, data, note, peer } = event;
  const row = (as: RowKind, text: string): TraceRow => ({ at, lane, kind: as, text });
  const arrow = (as: RowKind, text: string): TraceRow => {
    const sentAt = byIndex.get(event.cause)?.at ?? at;
    return { ...row(as, text), ...(peer === undefined ? {} : { from: peer, sentAt }) };
  };
  switch (kind) {
    case "deliver":
      return arrow("message", label(data));
    case "lost":
      return arrow("lost", `${label(data)} is ${note === "cut" ? "cut off" : "lost"}`);
    case "dead":
      return arrow("lost", `${label(data)} finds nobody`);
    case "request":
      return arrow("client", `asks ${label(data)}`);
    case "return":
      return arrow("client", `answers ${label(data)}`);
    case "boot":
      return data === 1 ? undefined : row("boot", `restarts (boot ${label(data)})`);
    case "crash":
      return row(
        "crash",
        note === undefined ? "crashes" : `crashes right after this ${EFFECTS[note] ?? note}`,
      );
    case "skipped":
      return undefined;
    case "pause":
      return row("note", "pauses");
    case "resume":
      return row("note", "resumes");
    case "skew":
      return row("note", `its clock jumps by ${label(data)} ms`);
    case "timer":
      return row("timer", `timer ${note ?? ""}`);
    case "write":
      return row("write", `stores ${note ?? ""} = ${label(data, 40)}`);
    case "delete":
      return row("write", `deletes ${note ?? ""}`);
    case "emit":
      return row("output", `outputs ${label(data)}`);
    case "give-up":
      return row("client", `stops waiting for ${peer ?? ""}`);
    case "unreachable":
      return row("client", `finds ${peer ?? ""} down`);
    // These are shown at the receiving end.
    case "send":
    case "invoke":
    case "reply":
      return undefined;
  }
}

function settingOf({ nodes, profile, seed }: Scenario<unknown, unknown>): string {
  const { base, jitter, drop, dup, crash } = profile;
  const noise = [
    jitter > 0 ? `up to ${jitter} ms late` : "",
    drop > 0 ? `${drop / 10} % lost` : "",
    dup > 0 ? `${dup / 10} % doubled` : "",
    crash > 0 ? `${crash / 10} % of effects crash the node` : "",
  ].filter((part) => part !== "");
  const cluster = `${nodes} ${nodes === 1 ? "node" : "nodes"}, ${base} ms per message`;
  return [cluster, ...noise, `seed ${seed}`].join(", ");
}

/** Clients first, then nodes, by number. */
function byLane(a: string, b: string): number {
  if (a[0] !== b[0]) return a < b ? -1 : 1;
  return Number(a.slice(1)) - Number(b.slice(1));
}
