import type { Kind } from "../quantity/dimension.ts";
import { formatQuantity } from "../quantity/format-quantity.ts";
import { parseFormula } from "../quantity/parse-formula.ts";
import { spokenCount, spokenRate, spokenTime } from "../quantity/spoken-figures.ts";
import type { Amounts } from "../task/amounts.ts";
import { isPractice } from "../task/key-estimates.ts";
import type { System } from "../task/system.ts";

/** Puts the formulas of a task into words. */
export interface TaskFigures {
  readonly value: (formula: string) => number;
  /** A phrase that fits where the figure would stand, even if the figure is hidden. */
  readonly say: (formula: string, kind: SaidKind) => string;
}

type SaidKind = Extract<Kind, "bytes" | "count" | "duration" | "rate">;

const SHOWN: Readonly<Record<SaidKind, (value: number) => string>> = {
  bytes: (value) => formatQuantity(value, "bytes"),
  count: (value) => `about ${spokenCount(value)}`,
  duration: spokenTime,
  rate: (value) => `about ${spokenRate(value)}`,
};
const HIDDEN: Readonly<Record<SaidKind, string>> = {
  bytes: "the size that you estimate",
  count: "the number that you estimate",
  duration: "the time that you estimate",
  rate: "at the rate that you estimate",
};

/** With `hidesEstimates`, a figure that is itself a scored estimate is named, and not given away. */
export function taskFigures(
  system: System,
  amounts: Amounts,
  hidesEstimates: boolean,
): TaskFigures {
  const value = (formula: string): number => amounts(formula).value;
  const scored = Object.entries(system.estimates).filter(
    ([id, { asked }]) => hidesEstimates && asked && !isPractice(system, id),
  );
  const estimateOf = (formula: string, kind: Kind): string | undefined => {
    // A figure that the task simply states equals an estimate only by chance.
    const isDerived = parseFormula(formula).names.some(
      (name) => name in system.estimates || name in system.assumptions,
    );
    if (!isDerived || formula in system.assumptions) return undefined;
    if (formula in system.estimates) return scored.find(([id]) => id === formula)?.[0];
    return scored.find(
      ([id, it]) => it.kind === kind && Math.abs(value(id) / value(formula) - 1) < 1e-9,
    )?.[0];
  };
  return {
    value,
    say(formula, kind) {
      const id = estimateOf(formula, kind);
      return id === undefined ? SHOWN[kind](value(formula)) : `${HIDDEN[kind]} (\`${id}\`)`;
    },
  };
}
