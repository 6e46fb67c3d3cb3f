import { useMemo } from "react";
import { type Positions, readPositions } from "../../../../graders/designs/index.ts";
import { layoutOf } from "../layout/keep-places.ts";
import { useWhiteboard } from "./whiteboard.ts";

export interface BoardLayout {
  readonly positions: Positions;
  /** Whether the layout is fully automatic, because the worksheet stores no box positions. */
  readonly isTidy: boolean;
}

export function useLayout(): BoardLayout {
  const { sheet, board } = useWhiteboard();
  return useMemo(() => {
    const pinned = readPositions(sheet.text);
    return {
      positions: layoutOf(board, pinned),
      isTidy: pinned.size === 0,
    };
  }, [board, sheet.text]);
}
