import type { ReactElement } from "react";
import type { Point } from "../../../../graders/designs/index.ts";
import { arrowShape } from "../layout/arrows/arrow-shape.ts";
import { CAPTION_LINE_PX, type PlacedCaption } from "../layout/arrows/place-caption.ts";
import type { ArrowLook } from "./arrow-look.ts";

interface Props {
  readonly look: ArrowLook;
  readonly points: readonly Point[];
  readonly caption?: PlacedCaption | undefined;
}

const HEAD_LENGTHS = { plain: 6, faint: 6, lit: 7, maybe: 7, wrong: 7, storm: 10 };

export function ArrowLine({ look, points, caption }: Props): ReactElement {
  const { isHandOff, isSelected, state } = look;
  const { line, head } = arrowShape(points, HEAD_LENGTHS[state]);
  return (
    <g className="arrow" data-state={state}>
      {isSelected && <path className="band" d={line} />}
      <path className={isHandOff ? "line hand-off" : "line"} d={line} />
      <path className="head" d={head} />
      {caption?.lines.map((words, at) => (
        <text
          key={at}
          x={caption.x + caption.width / 2}
          y={caption.y + (at + 0.5) * CAPTION_LINE_PX}
        >
          {words}
        </text>
      ))}
    </g>
  );
}
