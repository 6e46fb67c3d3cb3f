import { isPractice } from "../definition/key-estimates.ts";
import type { Source } from "../definition/system.ts";
import { type Variant, createVariant } from "../definition/variant.ts";
import { parseFormula } from "../quantity/parse-formula.ts";
import { printFormula } from "../quantity/print-formula.ts";
import type { Kind } from "../quantity/dimension.ts";
import { type Prefix, formatQuantity } from "../quantity/format-quantity.ts";
import { parseQuantity } from "../quantity/parse-quantity.ts";

/** Assumptions and estimates as text, for every audience. */

const ORIGIN: Readonly<Record<Source, string>> = {
  seed: "a cited source",
  course: "a cited source",
  kata: "kata",
};

const UNITS: Readonly<Record<Kind, string>> = {
  count: "a number",
  ratio: "a ratio",
  bytes: "bytes",
  duration: "a time",
  rate: "per second",
  bandwidth: "bytes per second",
};

export interface AssumptionRow {
  readonly id: string;
  readonly label: string;
  readonly given: string;
  readonly origin: string;
  readonly note: string;
}

export function assumptionRows({ system, overrides }: Variant): AssumptionRow[] {
  return Object.entries(system.assumptions).map(([id, { label, value, source, note }]) => {
    const override = Object.hasOwn(overrides, id) ? overrides[id] : undefined;
    return {
      id,
      label,
      given: override ?? value,
      origin:
        override === undefined ? ORIGIN[source] : `your setting; ${ORIGIN[source]} has ${value}`,
      note: note ?? "",
    };
  });
}

export interface EstimateRow {
  readonly id: string;
  readonly label: string;
  readonly unit: string;
  readonly formula: string;
  readonly result: string;
  /** The formula with its names replaced by values. */
  readonly substituted: string;
  readonly why: string;
  /** The source's number and how far it is from ours, or "" if the estimate is our own. */
  readonly theirs: string;
  readonly origin: string;
  readonly note: string;
  readonly points: number;
  readonly isPractice: boolean;
  /** Answers that get full credit. */
  readonly fullBand: string;
  readonly nearBand: string;
}

export function estimateRows(variant: Variant, prefix: Prefix): EstimateRow[] {
  const { system, results } = variant;
  // The source's numbers assume the defaults, regardless of overrides.
  const given = createVariant(system).results;
  return Object.entries(system.estimates)
    .filter(([, { asked }]) => asked)
    .map(([id, estimate]) => {
      const { label, kind, formula, why, source, seedFigure, note, points, tolerance } = estimate;
      const result = results.get(id) ?? Number.NaN;
      const show = (value: number): string => formatQuantity(value, kind, prefix);
      const band = (factor: number): string =>
        factor === 1 ? show(result) : `${show(result / factor)} to ${show(result * factor)}`;
      return {
        id,
        label,
        unit: UNITS[kind],
        formula,
        result: show(result),
        substituted: printFormula(parseFormula(formula).root, (name) =>
          valueText(variant, name, prefix),
        ),
        why,
        theirs: source === "kata" ? "" : withDifference(seedFigure ?? "", kind, given.get(id)),
        origin: ORIGIN[source],
        note: note ?? "",
        points,
        isPractice: isPractice(system, id),
        fullBand: band(tolerance.full),
        nearBand: band(tolerance.near),
      };
    });
}

/** The rows that earn points, and then the optional ones, if there are any. */
export function estimateTables(variant: Variant, prefix: Prefix): EstimateRow[][] {
  const rows = estimateRows(variant, prefix);
  const tables = [rows.filter((it) => !it.isPractice), rows.filter((it) => it.isPractice)];
  return tables.filter(({ length }) => length > 0);
}

/**
 * `~40/s (+3.7%)`. The difference is omitted if the numbers agree or the source's cannot be read.
 */
function withDifference(text: string, kind: Kind, ours = Number.NaN): string {
  const read = parseQuantity(text, kind);
  const percent = read.ok ? (read.value / ours - 1) * 100 : Number.NaN;
  if (!(Math.abs(percent) >= 0.5)) return text;
  return `${text} (${percent > 0 ? "+" : ""}${percent.toFixed(1)}%)`;
}

/** The value of a name in a formula. Time names such as `day` are left as they are. */
function valueText({ system, overrides, results }: Variant, name: string, prefix: Prefix): string {
  const estimate = Object.hasOwn(system.estimates, name) ? system.estimates[name] : undefined;
  const result = results.get(name);
  if (estimate !== undefined && result !== undefined) {
    const text = formatQuantity(result, estimate.kind, prefix);
    // Beside a size, `12 B` would read as bytes.
    return estimate.kind === "count" ? text.replace(/ B$/, " billion") : text;
  }
  const assumption = Object.hasOwn(system.assumptions, name) ? system.assumptions[name] : undefined;
  if (assumption === undefined) return name;
  return (Object.hasOwn(overrides, name) ? overrides[name] : undefined) ?? assumption.value;
}
