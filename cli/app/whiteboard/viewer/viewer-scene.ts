import {
  type Board,
  type Diagram,
  memoized,
  type Positions,
  readBoard,
} from "../../../../graders/designs/index.ts";
import type { Scene } from "../arrows/draw-arrows.ts";
import { type ArrowLook, arrowLooks } from "../board/arrow-look.ts";
import { type BoxLook, boxLook } from "../board/box-look.ts";
import { drawerLines } from "../board/drawer.tsx";
import { sceneOf } from "../board/scene.ts";
import type { Area, Size } from "../layout/area.ts";
import { graphOf } from "../layout/board-links.ts";
import { BOX } from "../layout/box-size.ts";
import { type Graph, layOut } from "../layout/lay-out.ts";
import { READABLE_ZOOM, roomFor, viewOf } from "../layout/room.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

export interface ViewerScene {
  readonly boxes: readonly BoxLook[];
  readonly arrows: readonly ArrowLook[];
  readonly scene: Scene;
  /** Always readable. A board that is then larger than its canvas scrolls. */
  readonly zoom: number;
}

const MAX_TEXTS = 200;
const MAX_LAYOUTS = 40;
/** A frame has more sheets than `readBoard` remembers. */
const boardOf = memoized(readBoard, MAX_TEXTS);

const seated = memoized((json): { positions: Positions; room: Area } => {
  const [graphs, canvas] = JSON.parse(json) as [Graph[], Size];
  const positions = layOut(graphs, canvas);
  const areas = graphs
    .flatMap(({ boxes }) => boxes)
    .map(({ name, height }) => ({ x: 0, y: 0, ...positions.get(name), width: BOX.width, height }));
  return { positions, room: roomFor(areas) };
}, MAX_LAYOUTS);

/** What a viewer shows. If the boxes of a frame do not all fit, a shown request gets the canvas to itself. */
export function viewerScene(
  whiteboard: Whiteboard,
  frame: readonly string[],
  canvas: Size,
): ViewerScene {
  const { sheet, board, diagram, subject } = whiteboard;
  const boards = (frame.includes(sheet.text) ? frame : [...frame, sheet.text]).map(boardOf);
  const drawerHeight = subject?.task.regions === undefined ? 0 : 1;
  const seat = (all: readonly Board[]): ReturnType<typeof seated> =>
    seated(JSON.stringify([all.map((it) => graphOf(it, () => drawerHeight)), canvas]));
  const whole = seat(boards);
  const isAlone = diagram !== undefined && viewOf(whole.room, canvas).zoom < READABLE_ZOOM;
  const seatAlone = (request: Diagram): ReturnType<typeof seated> => {
    const framed = seat(boards.map((it) => onlyRequest(it, request)));
    // On a phone, seats kept free for other designs would push this one's boxes out of sight.
    const isTooWide = READABLE_ZOOM * framed.room.width > canvas.width;
    return isTooWide ? seat([onlyRequest(board, request)]) : framed;
  };
  const { positions, room } = isAlone ? seatAlone(diagram) : whole;
  const boxes = (isAlone ? onlyRequest(board, diagram) : board).boxes.map((box): BoxLook => {
    const { regions = "" } = board.table.find(({ row }) => row?.box === box.name)?.row ?? {};
    const drawer = drawerLines(Number.parseInt(regions, 10) || undefined, []);
    return { ...withKeyFault(boxLook(whiteboard, box), whiteboard), isSizedByKata: false, drawer };
  });
  const arrows = arrowLooks(whiteboard).filter(({ state }) => !isAlone || state !== "dimmed");
  const zoom = Math.max(READABLE_ZOOM, viewOf(room, canvas).zoom);
  return { boxes, arrows, scene: sceneOf(boxes, arrows, positions, room), zoom };
}

const KEY_FAULTS: Readonly<Record<string, string>> = {
  hotKey: "one key overloaded",
  shardKeys: "bad partition key",
};

/** A gauge shows the average over all shards, and so looks calm although a key is the problem. */
function withKeyFault(look: BoxLook, { run }: Whiteboard): BoxLook {
  const faults = run?.findings.filter(({ box, isGate }) => box === look.name && isGate) ?? [];
  const [text] = faults.flatMap(({ check }) => KEY_FAULTS[check] ?? []);
  if (text === undefined || look.isDown || look.classes.includes("over")) return look;
  const classes = [...look.classes.filter((it) => !/^(?:calm|busy|strained)$/.test(it)), "over"];
  const figures = { load: { text, isLimit: true }, data: undefined };
  return { ...look, classes, figures, rate: undefined };
}

function onlyRequest(board: Board, { id }: Diagram): Board {
  const diagrams = board.diagrams.filter((it) => it.id === id);
  const names = new Set(
    diagrams.flatMap(({ steps }) => steps.flatMap(({ from, to }) => [from, to])),
  );
  return { ...board, diagrams, boxes: board.boxes.filter(({ name }) => names.has(name)) };
}
