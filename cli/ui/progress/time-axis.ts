import { type ScaleTime, scaleTime } from "d3-scale";
import type { Axis } from "../chart/plot.ts";
import { localParts } from "./local-time.ts";

/** A time axis in local time. */
export interface TimeAxis extends Axis {
  readonly scale: ScaleTime<number, number>;
}

const HOUR_MS = 3_600_000;
const MAX_TICKS = 5;

/**
 * Spans the instants with some padding. Ticks show the time of day, or the date for longer spans.
 */
export function timeAxis(instants: readonly number[], range: readonly [number, number]): TimeAxis {
  const first = Math.min(...instants);
  const last = Math.max(...instants);
  const paddingMs = Math.max(HOUR_MS / 12, (last - first) * 0.04);
  const scale = scaleTime()
    .domain([first - paddingMs, last + paddingMs])
    .range(range);
  const isByDay = last - first > 48 * HOUR_MS;
  const all = scale.ticks(MAX_TICKS);
  // d3 treats the tick count only as a hint.
  const every = Math.ceil(all.length / (MAX_TICKS + 1));
  const shown = all.filter((_, index) => index % every === 0);
  const ticks = shown.map((date) => {
    const { year, monthDay, time } = localParts(date);
    return { at: scale(date), text: isByDay ? `${year}-${monthDay}` : `${monthDay} ${time}` };
  });
  return { label: "when", scale, ticks };
}
