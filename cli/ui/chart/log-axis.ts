import { type ScaleLogarithmic, scaleLog } from "d3-scale";
import type { Axis } from "./plot.ts";

/** An axis on which equal steps are equal factors. */
export interface LogAxis extends Axis {
  readonly scale: ScaleLogarithmic<number, number>;
}

/** Spans the powers of ten that enclose the values, with a tick at each, and at 2 and 5 if there are few. */
export function logAxis(
  label: string,
  values: readonly number[],
  range: readonly [number, number],
  format: (value: number) => string,
): LogAxis {
  const minExponent = Math.floor(Math.log10(Math.min(...values)));
  const maxExponent = Math.max(minExponent + 1, Math.ceil(Math.log10(Math.max(...values))));
  const scale = scaleLog()
    .domain([10 ** minExponent, 10 ** maxExponent])
    .range(range);
  const decades = Array.from(
    { length: maxExponent - minExponent + 1 },
    (_, index) => 10 ** (minExponent + index),
  );
  const steps = decades.length > 3 ? [1] : [1, 2, 5];
  const ticks = decades
    .flatMap((decade) => steps.map((step) => decade * step))
    .filter((value) => value <= 10 ** maxExponent);
  return { label, scale, ticks: ticks.map((value) => ({ at: scale(value), text: format(value) })) };
}
