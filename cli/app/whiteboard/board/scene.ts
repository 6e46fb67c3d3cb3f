import type { Positions } from "../../../../graders/designs/index.ts";
import type { Scene } from "../arrows/draw-arrows.ts";
import type { Area } from "../layout/area.ts";
import { BOX, boxHeight, drawerHeight } from "../layout/box-size.ts";
import { roomFor } from "../layout/room.ts";
import type { ArrowLook } from "./arrow-look.ts";
import type { BoxLook } from "./box-look.ts";

/** The geometry of what a board shows, and nothing else, so that a change of color routes no arrow again. */
export function sceneOf(
  looks: readonly BoxLook[],
  arrows: readonly ArrowLook[],
  positions: Positions,
  room?: Area,
): Scene {
  const boxes = looks.map(({ name, drawer }) => ({
    name,
    ...(positions.get(name) ?? { x: 0, y: 0 }),
    width: BOX.width,
    height: boxHeight(name) + drawerHeight(drawer.length),
  }));
  return {
    boxes,
    arrows: arrows.map(({ from, to, labels, state }) => ({
      from,
      to,
      // Only the width of a time matters.
      lines: labels.map(({ badge, text, time }) => ({
        badge,
        text,
        time: time.replace(/\d/g, "8"),
      })),
      isFaint: state === "dimmed",
    })),
    room: room ?? roomFor(boxes),
  };
}
