import type { ScaleContinuousNumeric, ScaleTime } from "d3-scale";
import { escapeMarkup } from "./escape-markup.ts";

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

/** An SVG with a title and a description, for screen readers. */
export function frameSvg(
  { width, height }: Pick<Plot, "width" | "height">,
  { id, title, description }: { id: string; title: string; description: string },
  parts: readonly string[],
): string {
  const names = `aria-labelledby="${escapeMarkup(id)}-title ${escapeMarkup(id)}-desc"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" class="chart" viewBox="0 0 ${width} ${height}" role="img" ${names}>`,
    `<title id="${escapeMarkup(id)}-title">${escapeMarkup(title)}</title>`,
    `<desc id="${escapeMarkup(id)}-desc">${escapeMarkup(description)}</desc>`,
    ...parts,
    "</svg>",
  ].join("\n");
}

/** Draws horizontal grid lines, with tick labels on the left and the axis label above. */
export function leftAxis({ label, ticks }: Axis, { left, right, top }: Plot): string {
  const lines = ticks.map(
    ({ at, text }) =>
      `<line class="grid" x1="${left}" y1="${round(at)}" x2="${right}" y2="${round(at)}"/>` +
      `<text class="tick left" x="${left - 8}" y="${round(at + 4)}">${escapeMarkup(text)}</text>`,
  );
  return `${lines.join("")}<text class="label" x="8" y="${top - 14}">${escapeMarkup(label)}</text>`;
}

/** Draws vertical grid lines, with tick labels and the axis label below. */
export function bottomAxis({ label, ticks }: Axis, { left, right, top, bottom }: Plot): string {
  const lines = ticks.map(
    ({ at, text }) =>
      `<line class="grid" x1="${round(at)}" y1="${top}" x2="${round(at)}" y2="${bottom}"/>` +
      `<text class="tick below" x="${round(at)}" y="${bottom + 18}">${escapeMarkup(text)}</text>`,
  );
  const middle = (left + right) / 2;
  return `${lines.join("")}<text class="label below" x="${middle}" y="${bottom + 42}">${escapeMarkup(label)}</text>`;
}

export function round(value: number): number {
  return Math.round(value * 10) / 10;
}
