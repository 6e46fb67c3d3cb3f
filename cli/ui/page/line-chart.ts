// Replaced by ../chart/line-chart.tsx and ../chart/chart-frame.tsx.
import { line, symbol, symbolCircle, symbolDiamond, symbolSquare } from "d3-shape";
import { escapeMarkup } from "./escape-markup.ts";
import {
  type Axis,
  PLOT,
  type Plot,
  type Scale,
  bottomAxis,
  frameSvg,
  leftAxis,
  round,
} from "./frame.ts";

/** Marks differ by shape, not by color alone. */
const SYMBOLS = { dot: symbolCircle, square: symbolSquare, diamond: symbolDiamond } as const;

export interface ChartPoint {
  readonly x: number;
  readonly y: number;
  /** Defaults to `full`. */
  readonly fill?: "full" | "hollow";
  /** The tooltip. */
  readonly title?: string;
}

/** A line through points, in order. */
export interface Series {
  readonly name: string;
  /** An `event` has marks and no line. */
  readonly look: "mine" | "given" | "reference" | "limit" | "event";
  /** Omit it for a line without marks. */
  readonly mark?: keyof typeof SYMBOLS;
  readonly points: readonly ChartPoint[];
}

/** Lines over one pair of axes. */
export interface LineChart {
  /** Unique within the page. */
  readonly id: string;
  readonly title: string;
  /** What the chart shows, in words. */
  readonly description: string;
  /** Defaults to `PLOT`. */
  readonly plot?: Plot;
  readonly x: Axis & { readonly scale: Scale };
  readonly y: Axis & { readonly scale: Scale };
  readonly series: readonly Series[];
  /** Vertical lines, each with a short label. */
  readonly markers?: readonly { readonly x: number; readonly label: string }[];
}

const MARK_AREA = 56;
const CHAR_WIDTH = 7;

/** Renders the chart as self-contained SVG. */
export function lineChart(chart: LineChart): string {
  const { x, y, series, markers = [], plot = PLOT } = chart;
  let nextLeft = plot.left;
  const legend = series.map((one) => {
    const left = nextLeft;
    nextLeft += 44 + one.name.length * CHAR_WIDTH;
    return legendEntry(one, left);
  });
  return frameSvg(plot, chart, [
    leftAxis(y, plot),
    bottomAxis(x, plot),
    ...legend,
    ...markers.map((marker) => drawMarker(round(x.scale(marker.x)), marker.label, plot)),
    ...series.map((one) => drawSeries(one, x.scale, y.scale)),
  ]);
}

function drawMarker(x: number, label: string, plot: Plot): string {
  const line = `<line class="marker" x1="${x}" y1="${plot.top}" x2="${x}" y2="${plot.bottom}"/>`;
  return `${line}<text class="marker" x="${x + 4}" y="${plot.bottom - 6}">${escapeMarkup(label)}</text>`;
}

function legendEntry({ name, look, mark }: Series, x: number): string {
  const y = 12;
  const stroke = `<path class="line ${look}" d="M${x} ${y}h24"/>`;
  const text = `<text class="tick" x="${x + 30}" y="${y + 4}">${escapeMarkup(name)}</text>`;
  return stroke + (mark === undefined ? "" : drawMark(mark, look, x + 12, y, {})) + text;
}

function drawSeries({ look, mark, points }: Series, x: Scale, y: Scale): string {
  const positions = points.map((point) => ({
    point,
    left: round(x(point.x)),
    top: round(y(point.y)),
  }));
  const path = line()(positions.map(({ left, top }): [number, number] => [left, top])) ?? "";
  const marks =
    mark === undefined
      ? []
      : positions.map(({ point, left, top }) => drawMark(mark, look, left, top, point));
  return `<path class="line ${look}" d="${path}"/>${marks.join("")}`;
}

function drawMark(
  mark: keyof typeof SYMBOLS,
  look: Series["look"],
  x: number,
  y: number,
  { fill = "full", title }: Partial<ChartPoint>,
): string {
  const shape = symbol(SYMBOLS[mark], MARK_AREA)() ?? "";
  const tooltip = title === undefined ? "" : `<title>${escapeMarkup(title)}</title>`;
  return `<path class="mark ${look} ${fill}" transform="translate(${x} ${y})" d="${shape}">${tooltip}</path>`;
}
