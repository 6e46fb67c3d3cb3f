import { useMemo, useState } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";
import { type Positions, readPositions } from "../text/positions.ts";
import { type Arrow, arrowsOf, layoutLinks } from "./board-links.ts";
import { type Layout, type Link, layOut, withPinned } from "./lay-out.ts";

export interface BoardLayout {
  readonly arrows: readonly Arrow[];
  readonly layout: Layout;
  readonly pinned: Positions;
}

export function useLayout(): BoardLayout {
  const { sheet, board, ui } = useWhiteboard();
  const arrows = useMemo(() => arrowsOf(board), [board]);
  // While a request is traced, the boxes must not move away from under the pointer.
  const [steady, setSteady] = useState(arrows);
  if (!ui.isTracing && steady !== arrows) setSteady(arrows);
  // As text, so that an edit which changes no box or arrow lays nothing out.
  const graph = JSON.stringify([
    [...new Set(board.boxes.map(({ name }) => name))],
    layoutLinks(board.boxes, steady),
  ]);
  const automatic = useMemo(() => layOut(...(JSON.parse(graph) as [string[], Link[]])), [graph]);
  const pinned = useMemo(() => readPositions(sheet.text), [sheet.text]);
  const layout = useMemo(() => withPinned(automatic, pinned), [automatic, pinned]);
  return { arrows, layout, pinned };
}
