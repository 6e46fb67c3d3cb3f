import type { Positions } from "../../../../graders/designs/index.ts";
import type { Scene } from "../layout/arrows/draw-arrows.ts";
import type { Area } from "../layout/area.ts";
import { boxAt } from "../layout/box-size.ts";
import { roomFor } from "../layout/room.ts";
import type { ArrowLook } from "./arrow-look.ts";
import type { BoxLook } from "./box-look.ts";

/**
 * Extracts only the geometry of a board, so that a change of color does not reroute arrows.
 * @param room the fixed bounds of a read-only board, on which faint arrows detour around labels
 */
export function sceneOf(
  looks: readonly BoxLook[],
  arrows: readonly ArrowLook[],
  positions: Positions,
  room?: Area,
): Scene {
  const boxes = looks.map((look) => boxAt(look, positions.get(look.name)));
  const areAlike = (a: ArrowLook, b: ArrowLook): boolean =>
    a.state === b.state &&
    [a, b].every(
      ({ labels, isSelected, isHandOff }) => !labels[0] && !isSelected && isHandOff === a.isHandOff,
    );
  return {
    boxes,
    arrows: arrows.map((arrow) => ({
      from: arrow.from,
      to: arrow.to,
      caption: arrow.caption,
      // Normalize the digits, so that a new latency of the same width causes no rerouting.
      lines: arrow.labels.map(({ badge, text, time }) => ({
        badge,
        text,
        time: time.replace(/\d/g, "8"),
      })),
      isFaint: room !== undefined && arrow.state === "faint",
      sharesLine: arrows.some(
        (back) => back.from === arrow.to && back.to === arrow.from && areAlike(arrow, back),
      ),
    })),
    room: room ?? roomFor(boxes),
    isSteady: room === undefined,
  };
}
