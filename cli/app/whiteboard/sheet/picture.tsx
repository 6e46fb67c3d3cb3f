import { type ReactElement, useMemo } from "react";
import type { Positions } from "../../../../graders/designs/index.ts";
import { arrowShape } from "../arrows/arrow-shape.ts";
import { drawArrows } from "../arrows/draw-arrows.ts";
import { useUnchanged } from "../state/use-unchanged.ts";
import { segmentsOf } from "../layout/area.ts";
import type { Arrow } from "../layout/board-links.ts";
import { BOX, boxHeight } from "../layout/box-size.ts";
import { linkKey } from "../layout/link.ts";
import { roomFor } from "../layout/room.ts";

interface PictureProps {
  readonly boxes: readonly {
    readonly id: string;
    readonly label: string;
    readonly family: string;
  }[];
  readonly arrows: readonly Arrow[];
  readonly positions: Positions;
}

/** Boxes and arrows that only have to be looked at, or printed. */
export function Picture({ boxes, arrows, positions }: PictureProps): ReactElement {
  const areas = boxes.map(({ id, label }) => ({
    name: id,
    ...(positions.get(id) ?? { x: 0, y: 0 }),
    width: BOX.width,
    height: boxHeight(label),
  }));
  const labelOn = (key: string): string =>
    arrows.flatMap((it) => (linkKey(it) === key && it.label ? it.label : [])).join(", ");
  const distinct = [...new Map(arrows.map((it) => [linkKey(it), it]))];
  const scene = useUnchanged({
    boxes: areas,
    arrows: distinct.map(([key, { from, to }]) => {
      const text = labelOn(key);
      return {
        from,
        to,
        isFaint: false,
        lines: text === "" ? [] : [{ badge: "", text, time: "" }],
      };
    }),
    room: roomFor(areas),
  });
  const drawing = useMemo(() => drawArrows(scene), [scene]);
  const { x, y, width, height } = scene.room;
  const labelOf = (id: string): string => boxes.find((box) => box.id === id)?.label ?? id;
  const description = arrows.map(({ from, to }) => `${labelOf(from)} to ${labelOf(to)}`).join("; ");
  const shapes = distinct.flatMap(([key, { isHandOff }]) => {
    const { points = [], label } = drawing.get(key) ?? {};
    // No list of steps stands beside a picture, so a label without room is shown all the same.
    const place = label ?? segmentsOf(points)[Math.floor(points.length / 2) - 1];
    return place === undefined ? [] : { key, isHandOff, place, ...arrowShape(points) };
  });
  return (
    <svg
      className="picture"
      role="img"
      aria-label={`Diagram: ${description}`}
      width={width}
      viewBox={[x, y, width, height].join(" ")}
    >
      {shapes.map(({ key, line, head, isHandOff }) => (
        <g key={key} className="arrow">
          <path className={isHandOff ? "line hand-off" : "line"} d={line} />
          <path className="head" d={head} />
        </g>
      ))}
      {areas.map(({ name, ...area }, index) => (
        <foreignObject key={index} {...area}>
          <div className={`shape ${boxes[index]?.family}`} translate="no">
            {labelOf(name)}
          </div>
        </foreignObject>
      ))}
      {shapes.map(({ key, place }) => (
        <text key={key} x={place.x + place.width / 2} y={place.y + place.height / 2}>
          {labelOn(key)}
        </text>
      ))}
    </svg>
  );
}
