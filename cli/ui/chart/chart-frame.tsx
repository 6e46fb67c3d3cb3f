import { type ReactNode, useId } from "react";
import { type Axis, type Plot, round } from "./plot.ts";

interface FrameProps {
  readonly size: Pick<Plot, "width" | "height">;
  readonly title: string;
  readonly description: string;
  readonly children: ReactNode;
}

/** An SVG with a title and a description, for screen readers. */
export function ChartFrame({ size, title, description, children }: FrameProps): ReactNode {
  const id = useId();
  return (
    <svg
      className="chart"
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={title}
      aria-describedby={id}
    >
      <desc id={id}>{description}</desc>
      {children}
    </svg>
  );
}

interface AxisProps {
  readonly axis: Axis;
  readonly plot: Plot;
}

/** Horizontal grid lines, with tick labels on the left and the axis label above. */
export function LeftAxis({ axis, plot: { left, right, top } }: AxisProps): ReactNode {
  return (
    <>
      {axis.ticks.map(({ at, text }) => (
        <g key={at} transform={`translate(0 ${round(at)})`}>
          <line className="grid" x1={left} x2={right} />
          <text className="tick left" x={left - 8} y={4}>
            {text}
          </text>
        </g>
      ))}
      <text x={8} y={top - 14}>
        {axis.label}
      </text>
    </>
  );
}

/** Vertical grid lines, with tick labels and the axis label below. */
export function BottomAxis({ axis, plot: { left, right, top, bottom } }: AxisProps): ReactNode {
  return (
    <>
      {axis.ticks.map(({ at, text }) => (
        <g key={at} transform={`translate(${round(at)})`}>
          <line className="grid" y1={top} y2={bottom} />
          <text className="tick below" y={bottom + 18}>
            {text}
          </text>
        </g>
      ))}
      <text className="below" x={(left + right) / 2} y={bottom + 42}>
        {axis.label}
      </text>
    </>
  );
}
