import type { Box } from "../../../../graders/worksheet/design/design.ts";
import { type Diagram, findBox } from "../text/read-board.ts";
import {
  type Ends,
  type Meaning,
  type Place,
  isGoingBack,
  meaningsOf,
  nextCaller,
  traceCall,
} from "../text/trace-click.ts";
import { useWhiteboard } from "./whiteboard.ts";
import { keepingPlaces } from "../board/keep-places.ts";

export interface Tracing {
  readonly isTracing: boolean;
  /** Who makes the next call. Undefined until the user has said where a job starts. */
  readonly caller: Box | undefined;
  /** Selects a diagram and plays it. An empty one is traced at once. */
  readonly select: (diagram: Diagram) => void;
  readonly start: () => void;
  /** Goes on tracing a request, behind its last step. */
  readonly resume: (id: string) => void;
  readonly stop: () => void;
  readonly click: (box: Box) => void;
  /** Behind the selected step. */
  readonly place: Place | undefined;
  /** Adds a call there, or first asks what it does. */
  readonly call: (from: Box, to: Box) => void;
  readonly add: (ends: Ends, meaning: Meaning) => void;
}

export function useTracing(): Tracing {
  const { sheet, ui, setUi, board, diagram, subject } = useWhiteboard();
  const length = diagram?.steps.length ?? 0;
  const place = diagram && { board, diagram, count: Math.min(length, (ui.step ?? length) + 1) };
  const isFromClient = subject?.task.requests[diagram?.id ?? ""]?.isInternal === false;
  const client = isFromClient ? board.boxes.find(({ kind }) => kind === "client") : undefined;
  const caller = place && findBox(board, ui.caller ?? nextCaller(place) ?? client?.name);
  const add = (ends: Ends, meaning: Meaning): void => {
    if (place === undefined || subject === undefined) return;
    sheet.edit(keepingPlaces((text) => traceCall(text, subject.task, place, ends, meaning)));
    setUi({ step: place.count < length ? place.count : undefined, caller: undefined });
  };
  const call = (from: Box, to: Box): void => {
    if (place === undefined || subject === undefined) return;
    const [step = "", ...others] = meaningsOf(subject.task, place, { from, to });
    if (others.length === 0) add({ from, to }, { step });
    else setUi({ menu: { from: from.name, to: to.name } });
  };
  return {
    isTracing: ui.isTracing && diagram !== undefined,
    caller,
    select: ({ id, steps }) =>
      setUi({
        diagram: id,
        step: undefined,
        caller: undefined,
        isTracing: steps.length === 0,
        plays: ui.plays + 1,
        box: undefined,
        tab: "requests",
      }),
    start: () => setUi({ isTracing: true, view: "board", box: undefined, caller: undefined }),
    resume: (id) =>
      setUi({
        diagram: id,
        isTracing: true,
        view: "board",
        tab: "requests",
        box: undefined,
        step: undefined,
        caller: undefined,
      }),
    stop: () => setUi({ isTracing: false, step: undefined, caller: undefined }),
    click(box) {
      if (place === undefined) return;
      if (caller === undefined || isGoingBack(place, caller, box)) setUi({ caller: box.name });
      else call(caller, box);
    },
    place,
    call,
    add,
  };
}
