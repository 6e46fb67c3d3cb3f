import type { ScaleContinuousNumeric, ScaleTime } from "d3-scale";

/** Maps a value, or a timestamp in ms on a time axis, to a position. */
export type Scale = ScaleContinuousNumeric<number, number> | ScaleTime<number, number>;

export interface Axis {
  readonly label: string;
  readonly ticks: readonly { readonly at: number; readonly text: string }[];
}

/** The size of a chart and the area inside its axes, in SVG user units. */
export interface Plot {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export const PLOT: Plot = { width: 640, height: 332, left: 76, right: 604, top: 58, bottom: 276 };

export function round(value: number): number {
  return Math.round(value * 10) / 10;
}
