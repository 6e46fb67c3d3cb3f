import { type Edge, EdgeLabelRenderer, type EdgeProps } from "@xyflow/react";
import type { ReactElement } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Point } from "../text/positions.ts";
import type { ArrowShape } from "./arrow-shape.ts";

interface StepLabel {
  readonly index: number;
  readonly text: string;
  readonly time: string;
  readonly isAsked: boolean;
}

export type ArrowEdgeType = Edge<
  {
    readonly shape: ArrowShape;
    readonly isHandOff: boolean;
    /** Its part in the selected request. */
    readonly state: "" | "dimmed" | "lit" | "current";
    /** The request's steps along it. */
    readonly labels: readonly StepLabel[];
    readonly labelsAt: Point;
  },
  "arrow"
>;

export function ArrowEdge({ data }: EdgeProps<ArrowEdgeType>): ReactElement | undefined {
  if (data === undefined) return undefined;
  const { shape, isHandOff, state, labels } = data;
  const { x, y } = data.labelsAt;
  return (
    <g className={`arrow ${state}`}>
      <path className={isHandOff ? "line hand-off" : "line"} d={shape.line} />
      <path className="head" d={shape.head} />
      {state === "current" && (
        <path key={labels.length} className="pulse" d={shape.line} pathLength={1} />
      )}
      {labels.length > 0 && (
        <EdgeLabelRenderer>
          <span
            className={`hops nopan ${state}`}
            style={{ transform: `translate(${x}px, ${y}px) translate(-50%, -50%)` }}
          >
            {labels.map((label) => (
              <Hop key={label.index} {...label} />
            ))}
          </span>
        </EdgeLabelRenderer>
      )}
    </g>
  );
}

/** A shortcut for the pointer. The keyboard finds the same steps in the list beside the board. */
function Hop({ index, text, time, isAsked }: StepLabel): ReactElement {
  const { setUi } = useWhiteboard();
  return (
    <span
      className={isAsked ? "hop asked" : "hop"}
      title={text}
      onClick={() => setUi({ step: index, tab: "requests", caller: undefined })}
    >
      <b>
        {index + 1}
        {isAsked && " ?"}
      </b>
      <span className="text">{text}</span>
      {time !== "" && <span className="soft">{time}</span>}
    </span>
  );
}
