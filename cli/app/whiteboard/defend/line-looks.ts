import type { DesignLine } from "../../../workspace/api/model/opinion.ts";
import { type ArrowLook, plainArrows } from "../board/arrow-look.ts";
import { type BoxLook, plainBox } from "../board/box-look.ts";
import { isSameLink } from "../layout/link.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

/** The plain board, with the boxes and the arrow of one line highlighted. */
export function lineLooks(
  whiteboard: Whiteboard,
  line: DesignLine | undefined,
): { boxes: BoxLook[]; arrows: ArrowLook[] } {
  return {
    boxes: whiteboard.board.boxes.map((box): BoxLook => {
      const look = plainBox(whiteboard, box);
      return line?.boxes.includes(box.name) ? { ...look, halo: "warn" } : look;
    }),
    arrows: plainArrows(whiteboard).map((arrow): ArrowLook =>
      line?.arrow ? { ...arrow, state: isSameLink(arrow, line.arrow) ? "lit" : "faint" } : arrow,
    ),
  };
}
