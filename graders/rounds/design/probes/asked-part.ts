import type { System } from "../../../designs/task/system.ts";
import { parseFormula } from "../../../designs/quantity/parse-formula.ts";

const NEXT_CLAUSE = /(?=[,;.] | \(| (?:and|or|but|so|vs) )/i;
const PEAK = /peak|spike|burst|busy|rush hour|worst case/i;
const AVERAGE = /averag|\bavg\b|normally|steady|sustained/i;
/** The label of an estimate for a busy moment, which a candidate may well call the peak. */
const BUSY = /peak|sale|largest|busiest|hottest|midnight|campaign to/i;
const FACTOR = /\b[\d.]+ ?(?:[x×]|times)(?!\w)|(?:\bx|×|times|factor(?: of| is)?) ?[\d.]+/gi;
const RATE = /\/ ?s|\b(?:per|a) sec|[qrtb]ps\b/i;
const BYTES = /\d ?[kmgtp]i?b\b/i;
const MACHINES = /\d (?:\w+ )?(?:servers?|machines?|shards?|nodes?)\W*$/i;
const SPARES = /replica|copies|headroom|overhead/i;
const OTHER_PERIOD = /year|month|\bsec|\/s\b/i;

/** An answer without the figures that it adds unasked, such as the peak after the average. */
export function askedPart(text: string, system: System, id: string): string {
  const { kind, label = "" } = system.estimates[id] ?? {};
  const basis = basisOf(system, id);
  let clauses = text.split(NEXT_CLAUSE);
  if (kind === "rate" || kind === "bandwidth") {
    const isPeak = BUSY.test(label) || /peak/i.test(basis);
    clauses = isPeak ? preferring(clauses, PEAK, AVERAGE) : averageOf(clauses);
    clauses = withoutLast(clauses, MACHINES, RATE);
  } else {
    if (kind === "bytes") clauses = withoutLast(clauses, MACHINES, BYTES);
    if (kind === "bytes" && !SPARES.test(basis)) clauses = withoutLast(clauses, SPARES, BYTES);
    if (/\bper day\b/.test(label)) clauses = withoutLast(clauses, OTHER_PERIOD, /day|daily/i);
  }
  return clauses.join("");
}

/** The names and labels of an estimate, and of all that it is computed from. */
function basisOf(system: System, id: string): string {
  const estimate = system.estimates[id];
  if (estimate === undefined) return `${id} ${system.assumptions[id]?.label ?? ""}`;
  const inputs = parseFormula(estimate.formula).names.map((it) => basisOf(system, it));
  return [id, estimate.label, ...inputs].join(" ");
}

function averageOf(clauses: string[]): string[] {
  const peak = clauses.findIndex((it) => PEAK.test(it));
  if (peak < 0) return clauses;
  const before = clauses.slice(0, peak);
  const hasAverage = before.some((it) => hasFigure(it) && (RATE.test(it) || AVERAGE.test(it)));
  return hasAverage ? before : preferring(clauses, AVERAGE, PEAK);
}

/** Drops the clauses about the other load, if one has a figure for the wanted load. */
function preferring(clauses: string[], wanted: RegExp, other: RegExp): string[] {
  const isGiven = clauses.some((it) => wanted.test(it) && hasFigure(it));
  return isGiven ? clauses.filter((it) => wanted.test(it) || !other.test(it)) : clauses;
}

/** Drops the last figure if it is an afterthought to a result. */
function withoutLast(clauses: string[], afterthought: RegExp, result: RegExp): string[] {
  const [previous = "", last = ""] = clauses.filter(hasFigure).slice(-2);
  // A clause that still calculates is on its way to the result.
  const isExtra = afterthought.test(last) && !/times|=|×| x /.test(last) && result.test(previous);
  return isExtra ? clauses.slice(0, clauses.lastIndexOf(last)) : clauses;
}

function hasFigure(clause: string): boolean {
  return /\d/.test(clause.replace(FACTOR, ""));
}
