import type { ReactNode } from "react";
import type { BudgetResult } from "../../../graders/model/index.ts";
import { BottomAxis, ChartFrame } from "../chart/chart-frame.tsx";
import { type Plot, round } from "../chart/plot.ts";
import { logAxis } from "../chart/log-axis.ts";
import { budgetTitle } from "./check-words.ts";

/** A budget as multiples of the reference. */
interface Multiple {
  readonly title: string;
  readonly mine: number;
  readonly limit: number;
  readonly interval: readonly [number, number] | undefined;
}

const ROW_HEIGHT = 48;
const TOP = 34;
const LEFT = 24;

/** Plots time, counts and bytes as multiples of the reference's, each with its limit. */
export function MultiplesChart({
  budgets,
}: {
  readonly budgets: readonly BudgetResult[];
}): ReactNode {
  const rows = budgets.flatMap((budget) => multipleOf(budget) ?? []);
  if (rows.length === 0) return undefined;
  const bottom = TOP + rows.length * ROW_HEIGHT;
  const plot: Plot = { width: 640, height: bottom + 54, left: LEFT, right: 616, top: TOP, bottom };
  const values = rows.flatMap(({ mine, limit, interval }) => [mine, limit, 1, ...(interval ?? [])]);
  const format = (value: number): string => `${Number(value.toPrecision(2))}x`;
  const axis = logAxis("times the reference (logarithmic)", values, [LEFT, 616], format);
  const x = (value: number): number => round(axis.scale(value));
  const descriptions = rows.map(
    ({ title, mine, limit }) => `${title}: ${mine.toFixed(2)}x, limit ${limit.toFixed(2)}x`,
  );
  return (
    <ChartFrame
      size={plot}
      title="Time, counts and memory against the reference"
      description={`${descriptions.join("; ")}.`}
    >
      <BottomAxis axis={axis} plot={plot} />
      <line className="line reference" x1={x(1)} y1={TOP} x2={x(1)} y2={bottom} />
      <g transform={`translate(${LEFT} 12)`}>
        <circle className="mark mine" cx={6} r={4} />
        <text className="tick" x={16} y={4}>
          yours
        </text>
        <path className="line reference" d="M70 0h24" />
        <text className="tick" x={100} y={4}>
          reference
        </text>
        <path className="limit-mark" d="M190 -8v16" />
        <text className="tick" x={198} y={4}>
          limit
        </text>
      </g>
      {rows.map(({ title, mine, limit, interval }, at) => (
        <g key={at} transform={`translate(0 ${TOP + (at + 0.7) * ROW_HEIGHT})`}>
          <title>{descriptions[at]}</title>
          <text className="over-grid" x={LEFT} y={-16}>
            {title}
          </text>
          {interval && <line className="interval" x1={x(interval[0])} x2={x(interval[1])} />}
          <path className="limit-mark" d={`M${x(limit)} -10v20`} />
          <circle className="mark mine" cx={x(mine)} r={5} />
        </g>
      ))}
    </ChartFrame>
  );
}

function multipleOf({
  what,
  kind,
  limit,
  ratio,
  interval,
  ...measured
}: BudgetResult): Multiple | undefined {
  const title = budgetTitle({ kind, what });
  if ((kind === "time" || kind === "count") && ratio !== undefined && ratio > 0) {
    return { title, mine: ratio, limit, interval };
  }
  const { bytes, referenceBytes } = measured;
  if (kind !== "memory" || bytes === undefined || referenceBytes === undefined) return undefined;
  if (bytes <= 0 || referenceBytes <= 0) return undefined;
  const mine = bytes / referenceBytes;
  return { title, mine, limit: limit / referenceBytes, interval: undefined };
}
