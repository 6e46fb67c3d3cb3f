import { useMemo } from "react";
import { useWhiteboard } from "./whiteboard.ts";
import { type Positions, readPositions } from "../../../../graders/designs/index.ts";
import { type Arrow, arrowsOf } from "../layout/board-links.ts";
import { layoutOf } from "../layout/keep-places.ts";
import type { Layout } from "../layout/lay-out.ts";

export interface BoardLayout {
  readonly arrows: readonly Arrow[];
  readonly layout: Layout;
  readonly pinned: Positions;
}

export function useLayout(): BoardLayout {
  const { sheet, board } = useWhiteboard();
  return useMemo(() => {
    const pinned = readPositions(sheet.text);
    return { arrows: arrowsOf(board), layout: layoutOf(board, pinned), pinned };
  }, [board, sheet.text]);
}
