import {
  type Board,
  type Diagram,
  memoized,
  type Positions,
  readBoard,
} from "../../../../graders/designs/index.ts";
import type { Scene } from "../layout/arrows/draw-arrows.ts";
import { type ArrowLook, arrowLooks } from "../board/arrow-look.ts";
import { type BoxLook, boxLook, shownVerdict, sizeText } from "../board/box-look.ts";
import { sceneOf } from "../board/scene.ts";
import type { Area, Size } from "../layout/area.ts";
import { contentsOf, graphOf } from "../layout/board-links.ts";
import { BOX } from "../layout/box-size.ts";
import { type Graph, fitsEasily, layOut } from "../layout/lay-out.ts";
import { isSameLink } from "../layout/link.ts";
import { READABLE_ZOOM, roomFor, viewOf } from "../layout/room.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

export interface ViewerScene {
  readonly boxes: readonly BoxLook[];
  readonly arrows: readonly ArrowLook[];
  readonly scene: Scene;
  /** At least `READABLE_ZOOM`. A board that does not fit at this zoom scrolls. */
  readonly zoom: number;
}

const COMPACT = { rows: [], isCompact: true };
const MAX_TEXTS = 200;
const MAX_LAYOUTS = 40;
/** A larger cache for `readBoard`, whose own cache cannot hold all the worksheets of a `frame`. */
const boardOf = memoized(readBoard, MAX_TEXTS);

const cachedLayout = memoized((json): { positions: Positions; room: Area } => {
  const [graphs, canvas] = JSON.parse(json) as [Graph[], Size];
  const positions = layOut(graphs, canvas);
  const areas = graphs
    .flatMap(({ boxes }) => boxes)
    .map(({ name, width, height, middle }) => {
      const { x = 0, y = 0 } = positions.get(name) ?? {};
      return { x: x + (BOX.width - width) / 2, y: y + BOX.height / 2 - middle, width, height };
    });
  return { positions, room: roomFor(areas) };
}, MAX_LAYOUTS);

type Layout = ReturnType<typeof cachedLayout> & { readonly isCompact: boolean };

/**
 * Lays out the viewer's board. If space is short, boxes are compact and have no rows. If they still do not fit, only
 * the selected request's boxes are shown.
 */
export function viewerScene(
  whiteboard: Whiteboard,
  frame: readonly string[],
  canvas: Size,
): ViewerScene {
  const { sheet, board, diagram, run } = whiteboard;
  const boards = (frame.includes(sheet.text) ? frame : [...frame, sheet.text]).map(boardOf);
  const layOutBoards = (all: readonly Board[]): Layout => {
    const full = all.map((it) => graphOf(it, contentsOf(it)));
    const roomy = fitsEasily(full, canvas)
      ? cachedLayout(JSON.stringify([full, canvas]))
      : undefined;
    if (roomy && viewOf(roomy.room, canvas).zoom >= READABLE_ZOOM)
      return { ...roomy, isCompact: false };
    const compact = all.map((it) =>
      graphOf(
        it,
        it.boxes.map(({ name, kind }) => ({ name, kind, ...COMPACT })),
      ),
    );
    return { ...cachedLayout(JSON.stringify([compact, canvas])), isCompact: true };
  };
  const whole = layOutBoards(boards);
  const isAlone = diagram !== undefined && viewOf(whole.room, canvas).zoom < READABLE_ZOOM;
  const layOutRequest = (request: Diagram): Layout => {
    const framed = layOutBoards(boards.map((it) => onlyRequest(it, request)));
    // If the layout is too wide, as on a phone, stop reserving space for the boxes of the other worksheets in
    // `frame`.
    const isTooWide = READABLE_ZOOM * framed.room.width > canvas.width;
    return isTooWide ? layOutBoards([onlyRequest(board, request)]) : framed;
  };
  const { positions, room, isCompact } = isAlone ? layOutRequest(diagram) : whole;
  const shown = isAlone ? onlyRequest(board, diagram) : board;
  const boxes = shown.boxes.map((box): BoxLook => {
    const look = boxLook(whiteboard, box);
    const rows = look.rows.filter(() => !isAlone);
    const size = shownVerdict(run?.report.design, box.name)?.size ?? box;
    return { ...look, rows, sizeText: sizeText(box, size), ...(isCompact && COMPACT) };
  });
  const arrows = arrowLooks(whiteboard).filter(
    (arrow) => !isAlone || diagram.steps.some((step) => !step.isReply && isSameLink(step, arrow)),
  );
  const zoom = Math.max(READABLE_ZOOM, viewOf(room, canvas).zoom);
  return { boxes, arrows, scene: sceneOf(boxes, arrows, positions, room), zoom };
}

function onlyRequest(board: Board, { id }: Diagram): Board {
  const diagrams = board.diagrams.filter((it) => it.id === id);
  const names = new Set(
    diagrams.flatMap(({ steps }) => steps.flatMap(({ from, to }) => [from, to])),
  );
  const sketch = { ...board.sketch, arrows: [], rows: [], notes: [] };
  return { ...board, diagrams, sketch, boxes: board.boxes.filter(({ name }) => names.has(name)) };
}
