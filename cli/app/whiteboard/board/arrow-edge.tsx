import { type Edge, EdgeLabelRenderer, type EdgeProps } from "@xyflow/react";
import type { ReactElement } from "react";
import type { Point } from "../../../../graders/designs/index.ts";
import type { ArrowShape } from "../layout/arrow-shape.ts";
import type { StepLabel } from "./step-labels.ts";
import { MARKS } from "./marks.ts";
import { useDispatch } from "../state/use-ui.ts";

export type ArrowEdgeType = Edge<
  {
    readonly shape: ArrowShape;
    readonly isHandOff: boolean;
    readonly hasFault: boolean;
    readonly hasLoad: boolean;
    /** Its part in the selected request. */
    readonly state: "" | "dimmed" | "lit" | "current";
    readonly labels: readonly StepLabel[];
    readonly labelsAt: Point;
  },
  "arrow"
>;

export function ArrowEdge({ data }: EdgeProps<ArrowEdgeType>): ReactElement | undefined {
  if (data === undefined) return undefined;
  const { shape, isHandOff, hasFault, hasLoad, state, labels } = data;
  const { x, y } = data.labelsAt;
  return (
    <g className={`arrow ${state} ${hasFault ? "faulty" : ""}`}>
      <path className={isHandOff ? "line hand-off" : "line"} d={shape.line} />
      <path className="head" d={shape.head} />
      {hasLoad && state !== "dimmed" && <path className="load" d={shape.line} />}
      {state === "current" && (
        <path key={labels.length} className="pulse" d={shape.line} pathLength={1} />
      )}
      {labels.length > 0 && (
        <EdgeLabelRenderer>
          <span
            className={`hops nopan ${state}`}
            style={{ transform: `translate(${x}px, ${y}px) translate(-50%, -50%)` }}
          >
            {labels.map((label, at) => (
              <Hop key={at} {...label} />
            ))}
          </span>
        </EdgeLabelRenderer>
      )}
    </g>
  );
}

/** A shortcut for the pointer. The keyboard finds the same steps in the list beside the board. */
function Hop({ number, text, time, mark, place }: StepLabel): ReactElement {
  const dispatch = useDispatch();
  const badge = mark === undefined ? number : `${number} ${MARKS[mark].sign}`;
  return (
    <span
      className={`hop ${mark ?? ""}`}
      title={text}
      onClick={() => dispatch.selectStepOf(place.diagram, place.step)}
    >
      {badge !== "" && <b>{badge}</b>}
      <span className="text">{text}</span>
      {time !== "" && <span className="soft">{time}</span>}
    </span>
  );
}
