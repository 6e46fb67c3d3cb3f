import { scaleLinear } from "d3-scale";
import { escapeMarkup } from "../../../ui/page/escape-markup.ts";
import { type Plot, bottomAxis, frameSvg, round } from "../../../ui/page/frame.ts";

/** A horizontal bar chart, with each value printed at the end of its bar. */
export interface BarChart {
  readonly id: string;
  readonly title: string;
  readonly label: string;
  readonly unit: string;
  readonly bars: readonly { readonly name: string; readonly value: number }[];
}

const ROW_HEIGHT = 26;
const TOP = 8;
const CHARACTER_WIDTH = 7.2;
const MAX_NAME_LENGTH = 40;

export function barChart({ id, title, label, unit, bars }: BarChart): string {
  const names = bars.map(({ name }) => name.slice(0, MAX_NAME_LENGTH));
  const left = 20 + Math.max(...names.map((name) => name.length)) * CHARACTER_WIDTH;
  const bottom = TOP + bars.length * ROW_HEIGHT;
  const plot: Plot = { width: 640, height: bottom + 54, left, right: 560, top: TOP, bottom };
  const max = Math.max(1, ...bars.map(({ value }) => value));
  const scale = scaleLinear().domain([0, max]).range([left, plot.right]).nice();
  const ticks = scale.ticks(5).map((value) => ({ at: scale(value), text: String(value) }));
  const drawn = bars.map(({ value }, index) => {
    const y = TOP + index * ROW_HEIGHT;
    return [
      `<text class="tick left" x="${round(left - 8)}" y="${y + 17}">${escapeMarkup(names[index] ?? "")}</text>`,
      `<rect class="bar" x="${round(left)}" y="${y + 5}" width="${round(scale(value) - left)}" height="16"/>`,
      `<text class="tick" x="${round(scale(value) + 6)}" y="${y + 17}">${value} ${escapeMarkup(unit)}</text>`,
    ].join("");
  });
  const summaries = bars.map(({ name, value }) => `${name} ${value} ${unit}`);
  const description = `${summaries.join("; ")}.`;
  const axis = bottomAxis({ label, ticks }, plot);
  return frameSvg(plot, { id, title, description }, [axis, ...drawn]);
}
