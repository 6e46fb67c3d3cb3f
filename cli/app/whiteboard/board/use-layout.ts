import { useMemo } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";
import { type Positions, readPositions } from "../../../../graders/designs/edit/positions.ts";
import { type Arrow, arrowsOf } from "./board-links.ts";
import { layoutOf } from "./keep-places.ts";
import type { Layout } from "./lay-out.ts";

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
