import type { ReactElement } from "react";
import type { Point } from "../../../../graders/designs/index.ts";
import { arrowShape } from "../arrows/arrow-shape.ts";
import type { ArrowLook } from "./arrow-look.ts";

interface Props {
  readonly look: ArrowLook;
  readonly points: readonly Point[];
}

export function ArrowLine({ look, points }: Props): ReactElement {
  const { isHandOff, hasFault, hasLoad, state, labels } = look;
  const { line, head } = arrowShape(points);
  return (
    <g className={`arrow ${state} ${hasFault ? "faulty" : ""}`}>
      <path className={isHandOff ? "line hand-off" : "line"} d={line} />
      <path className="head" d={head} />
      {hasLoad && state !== "dimmed" && <path className="load" d={line} />}
      {state === "current" && (
        <path key={labels.length} className="pulse" d={line} pathLength={1} />
      )}
    </g>
  );
}
