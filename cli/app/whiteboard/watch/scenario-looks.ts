import { type ArrowLook, plainArrows } from "../board/arrow-look.ts";
import { type BoxLook, boxLook } from "../board/box-look.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

/** The board under the current scenario. A failing box shows its size, and the arrows into it are red. */
export function scenarioLooks(whiteboard: Whiteboard): { boxes: BoxLook[]; arrows: ArrowLook[] } {
  const { board, outcome } = whiteboard;
  const broken = new Set([
    ...(outcome?.paths ?? []).flatMap((it) => [it.stoppedBy, it.degradedBy, it.overloadedBy]),
    ...(outcome?.boxes ?? []).filter((it) => it.overload ?? it.keyOverload).map(({ name }) => name),
  ]);
  return {
    boxes: board.boxes.map((box) => ({
      ...boxLook(whiteboard, box),
      mark: undefined,
      ...(!broken.has(box.name) && { sizeText: undefined }),
    })),
    arrows: plainArrows(whiteboard).map((it) =>
      broken.has(it.to) ? { ...it, state: "wrong" } : it,
    ),
  };
}
