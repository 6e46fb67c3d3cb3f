import type { ReactElement } from "react";
import { arrowShape } from "./arrow-shape.ts";
import type { Arrow } from "./board-links.ts";
import { BOX, type Layout, boundsOf } from "./lay-out.ts";

interface PictureProps {
  readonly boxes: readonly {
    readonly id: string;
    readonly label: string;
    readonly family: string;
  }[];
  readonly arrows: readonly Arrow[];
  readonly layout: Layout;
}

const MARGIN = 30;

/** Boxes and arrows that only have to be looked at, or printed. */
export function Picture({ boxes, arrows, layout }: PictureProps): ReactElement {
  const { x, y, width, height } = boundsOf(layout);
  const labelOf = (id: string): string => boxes.find((box) => box.id === id)?.label ?? id;
  const description = arrows.map(({ from, to }) => `${labelOf(from)} to ${labelOf(to)}`).join("; ");
  const shapes = arrows.flatMap((arrow) => {
    const shape = arrowShape(layout, arrow);
    return shape === undefined ? [] : { ...arrow, ...shape };
  });
  return (
    <svg
      className="picture"
      role="img"
      aria-label={`Diagram: ${description}`}
      width={width + 2 * MARGIN}
      viewBox={[x - MARGIN, y - MARGIN, width + 2 * MARGIN, height + 2 * MARGIN].join(" ")}
    >
      {shapes.map(({ line, head, isHandOff }, index) => (
        <g key={index} className="arrow">
          <path className={isHandOff ? "line hand-off" : "line"} d={line} />
          <path className="head" d={head} />
        </g>
      ))}
      {boxes.map(({ id, label, family }, index) => (
        <foreignObject key={index} {...layout.positions.get(id)} {...BOX}>
          <div className={`shape ${family}`}>{label}</div>
        </foreignObject>
      ))}
      {shapes.map(({ label, middle }, index) => (
        <text key={index} {...middle}>
          {label}
        </text>
      ))}
    </svg>
  );
}
