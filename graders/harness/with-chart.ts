import type { ChartPanel, ChartSeries } from "../model/time-chart.ts";
import { Violation } from "./violation.ts";

const ROLES = ["given", "yours", "expected", "limit"] as const;
/** A longer series keeps its end, which is closest to the failure. */
const MAX_POINTS = 500;

/** What one panel of a chart shows at one time. */
export interface PlotValues {
  /** An input that the subject does not control, such as the load. */
  readonly given?: number | boolean;
  /** What the subject did, or what followed from it. */
  readonly yours?: number | boolean;
  /** What a right answer does. */
  readonly expected?: number | boolean;
  /** A bound or threshold. */
  readonly limit?: number | boolean;
}

/** Adds values to the panel with this title. Call it in order of time. */
export type Plot = (atMs: number, title: string, values: PlotValues) => void;

/** Runs a check of a control loop. If it fails, the report draws all that it has plotted. */
export function withChart(judge: (plot: Plot) => void): void {
  const samples: Parameters<Plot>[] = [];
  try {
    judge((...sample) => void samples.push(sample));
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    const titles = new Set(samples.map(([, title]) => title));
    const chart = [...titles]
      .map((title) => panelOf(title, samples))
      .filter(({ series }) => series.length > 0);
    throw chart.length === 0 ? error : new Violation({ ...error.failure, chart });
  }
}

function panelOf(title: string, samples: readonly Parameters<Plot>[]): ChartPanel {
  const own = samples.filter((sample) => sample[1] === title);
  const series = ROLES.map((role) => ({
    role,
    // A subject may answer NaN, or no number at all.
    points: own
      .flatMap(([atMs, , { [role]: value }]): ChartSeries["points"] =>
        typeof value === "boolean" || Number.isFinite(value) ? [[atMs, Number(value)]] : [],
      )
      .slice(-MAX_POINTS),
  }));
  return {
    title,
    isOnOff: own.every(([, , values]) => ROLES.every((role) => typeof values[role] !== "number")),
    series: series.filter(({ points }) => points.length > 0),
  };
}
