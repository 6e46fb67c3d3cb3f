import { DIMENSIONS, sameDimension } from "../../quantity/dimension.ts";
import { evaluateFormula } from "../../quantity/evaluate-formula.ts";
import { dollars, percent } from "../../quantity/figures.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import { FormulaError } from "../../quantity/formula-error.ts";
import { parseFormula } from "../../quantity/parse-formula.ts";
import { spokenCount, spokenTime } from "../../quantity/spoken-figures.ts";
import { measure, type Measured, type Measurement } from "./measure.ts";

/** Matches a `{{placeholder}}`, or inline code, so that braces inside code are left alone. */
const CODE_OR_FIGURE = /`[^`]*`|\{\{([^{}]+)\}\}/g;
const FORMAT = / as (percent|dollars)$/;
const TERM = /\[([^\]]+)\]/g;

/** Replaces each `{{placeholder}}` by its value, and leaves those that cannot be computed. */
export function fillFigures(text: string, measured: Measured): string {
  return text.replace(CODE_OR_FIGURE, (written, figure: string | undefined) =>
    figure === undefined ? written : (figureText(figure, measured) ?? written),
  );
}

/** The placeholders in a text, with their braces. */
export function figuresIn(text: string): string[] {
  return [...text.matchAll(CODE_OR_FIGURE)].flatMap(([written, figure]) =>
    figure === undefined ? [] : written,
  );
}

function figureText(written: string, measured: Measured): string | undefined {
  const value = measureFigure(written, measured);
  return value && printed(value);
}

/** Evaluates the expression inside a placeholder. Undefined if it cannot be computed. */
export function measureFigure(written: string, measured: Measured): Measurement | undefined {
  // Undo what Markdown formatters do: they wrap lines, and escape `*` and `[`.
  const figure = written.replaceAll("\\", "").replace(/\s+/g, " ").trim();
  const unit = FORMAT.exec(figure)?.[1];
  const expression = figure.replace(FORMAT, "");
  const value =
    attempt(() => ofFormula(expression, measured)) ?? attempt(() => measure(expression, measured));
  return value && (unit === "percent" || unit === "dollars") ? { ...value, unit } : value;
}

/** Evaluates a formula, which may use terms in square brackets: `dau / [shards Feed cache]`. */
function ofFormula(expression: string, measured: Measured): Measurement {
  const { system, amounts } = measured.subject;
  const terms = new Map<string, Measurement | undefined>();
  const formula = expression.replace(TERM, (_, term: string) => {
    const name = `Term${terms.size}`;
    terms.set(name, measure(term, measured));
    return name;
  });
  const { value, bytes, seconds } = evaluateFormula(parseFormula(formula), (name) =>
    terms.has(name) ? terms.get(name) : amounts(name),
  );
  const { kind } = system.assumptions[expression] ?? system.estimates[expression] ?? {};
  return { value, bytes, seconds, ...(kind === "ratio" && { unit: "percent" }) };
}

function attempt(compute: () => Measurement | undefined): Measurement | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof FormulaError) return undefined;
    throw error;
  }
}

/** Formats a value. A rate gets no unit, because the sentence supplies it: "4,600 reads a second". */
function printed(measurement: Measurement): string | undefined {
  const { value, unit } = measurement;
  const is = (kind: keyof typeof DIMENSIONS): boolean =>
    sameDimension(measurement, DIMENSIONS[kind]);
  if (is("duration")) return spokenTime(value);
  if (is("bytes")) return formatQuantity(value, "bytes");
  if (is("bandwidth")) return formatQuantity(value, "bandwidth");
  if (!is("count") && !is("rate")) return undefined;
  if (unit === "dollars") return dollars(value);
  return unit === "percent" ? percent(value) : spokenCount(value);
}
