import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import {
  type Board,
  type Click,
  type Diagram,
  findBox,
  findOtherWays,
  findWays,
  plainArrowsOf,
  readBoard,
  rowsIn,
  type TracePlace,
  takeWay,
  type Way,
  writeToRelay,
} from "../../../../graders/designs/index.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { callerKey } from "./listed-steps.ts";
import { assumptionOf, noticeOf } from "./way-words.ts";

/** What the user is in the middle of. It ends when a step comes or goes, or another is selected. */
interface Gesture {
  /** The box at which the next step starts. */
  readonly from?: string | undefined;
  /** A click that needs an answer: which way is meant, or which data a store holds. */
  readonly asked?: Click | undefined;
  /** Whether it is the way that is asked about. */
  readonly isChoosing?: boolean;
  /** The index of the way that the pointer is on, among those that are asked about. */
  readonly pointed?: number | undefined;
  readonly notice?: string | undefined;
  /** A click that waits until the step before it is on the sheet. */
  readonly queued?: Click | undefined;
}

const UNANSWERED = "kata added no step, since you closed its question.";

export interface Tracer extends Gesture {
  /** The ways of the click that is asked about, or else of the one that the pointer is about to make. */
  readonly ways: readonly Way[];
  /** While a way is asked about: one for each other server, which mostly needs a new arrow. */
  readonly otherWays: readonly Way[];
  readonly hover: (click: Click | undefined) => void;
  readonly point: (way: number | undefined) => void;
  readonly click: (click: Click) => void;
  /** Takes the way that the user has picked. */
  readonly choose: (way: Way) => void;
  /** Starts the next step at the store that was written last. */
  readonly relay: () => void;
  /** Ends what is asked. A question about the way takes its first answer. */
  readonly leave: () => void;
  /** Ends the gesture, and adds no step. */
  readonly cancel: () => void;
}

/** Turns clicks into steps, which go after the selected one, or else to the end. */
export function useTracer(diagram: Diagram, selected: number | undefined): Tracer {
  const { sheet, board, subject } = useWhiteboard();
  const dialect = dialectOf(subject?.task);
  const dispatch = useDispatch();
  const [stored, setStored] = useState<Gesture & { readonly moment: readonly unknown[] }>();
  const [hovered, hover] = useState<Click>();
  const count = selected === undefined ? diagram.steps.length : selected + 1;
  const moment = [diagram.id, count, diagram.steps.length];
  const isCurrent = stored?.moment.join() === moment.join();
  if (stored !== undefined && !isCurrent) setStored(undefined);
  const gesture: Gesture = isCurrent ? stored : {};
  const { from, asked, queued, isChoosing } = gesture;
  const place: TracePlace = { board, diagram, count, from };

  const shown = asked ?? hovered;
  const ways = shown === undefined ? [] : findWays(place, shown);

  // Whoever leaves an open question, for another step, request or stage, gets its first way.
  const assumed = isChoosing ? ways[0] : undefined;
  const onLeave = useRef<() => void>(undefined);
  useLayoutEffect(() => () => onLeave.current?.(), [diagram.id, count]);
  useLayoutEffect(() => {
    onLeave.current =
      assumed &&
      (() => {
        // After an undo, the question is no longer open.
        const change = keepingPlaces((text) => takeWay(text, place, assumed, dialect));
        sheet.edit((text) => (text === sheet.text ? change(text) : text));
        // Review has asked for the incidents of the sheet without this step.
        dispatch.playIncidents();
      });
  });

  const confirmCaller = ({ steps }: Way): void => {
    const last = steps.at(-1);
    if (last) dispatch.chooseCaller(callerKey(diagram, last, last.words));
  };
  const take = (way: Way, more: Gesture = {}): void => {
    hover(undefined);
    onLeave.current = undefined;
    if (way.steps.length === 0) return setStored({ moment, from: way.boxes[0]?.name, ...more });
    const changed = takeWay(sheet.text, place, way, dialect);
    const now = readBoard(changed).diagrams.find(({ id }) => id === diagram.id) ?? diagram;
    const added = now.steps.length - diagram.steps.length;
    sheet.edit(keepingPlaces(() => changed));
    if (from === way.steps.at(-1)?.from) confirmCaller(way);
    dispatch.selectStep(count < diagram.steps.length ? count + added - 1 : undefined);
    const next = [diagram.id, count + added, diagram.steps.length + added];
    setStored({ moment: next, notice: noticeOf(way), ...more });
  };
  /** @param earlier what is still to be said about the click before it */
  const follow = (clicked: Click, earlier?: string): void => {
    const [way, ...others] = findWays(place, clicked);
    const isEmpty = rowsIn(board, clicked.box, dialect).length === 0;
    const needsRow = clicked.access === undefined && asksForData(board, clicked.box, isEmpty, way);
    const [previous, only] = [diagram.steps[count - 1], way?.steps[0]];
    const isRepeat =
      previous &&
      only &&
      clicked.access &&
      others.length === 0 &&
      callerKey(diagram, previous, previous.text) === callerKey(diagram, only, only.words);
    if (clicked.box === from && clicked.access === undefined) setStored(undefined);
    // A second click on the same button opens its step, which can be deleted there.
    else if (isRepeat && earlier === undefined) dispatch.selectStep(count - 1);
    else if (way !== undefined && others.length === 0 && !needsRow)
      take(way, { notice: [earlier, noticeOf(way)].join(" ").trim() || undefined });
    else if (way !== undefined || needsRow)
      setStored({ moment, from, asked: clicked, isChoosing: !needsRow, notice: earlier });
    else setStored({ moment, from, notice: "First click the box at which this starts." });
  };
  // A user who clicks on without answering gets the first way, and is told so.
  const click = (clicked: Click): void => {
    if (assumed === undefined) follow(clicked);
    else if (JSON.stringify(clicked) !== JSON.stringify(asked))
      take(assumed, { queued: clicked, notice: assumptionOf(assumed) });
  };
  const followQueued = useEffectEvent(() => queued && follow(queued, gesture.notice));
  useEffect(() => followQueued(), [queued]);

  const relay = (): void => {
    const store = writeToRelay(place)?.to.name;
    const notice =
      store === undefined
        ? "First trace the write that a store is to pass on."
        : `Click the box to which ${store} passes its changes.`;
    setStored({ moment, from: store, notice });
  };
  const cancel = (): void => {
    onLeave.current = undefined;
    setStored(asked && { moment, from, notice: isChoosing ? UNANSWERED : undefined });
  };
  return {
    ...gesture,
    ways,
    otherWays: asked && isChoosing ? findOtherWays(place, asked, ways) : [],
    hover,
    point: (pointed) => setStored((old) => old && { ...old, pointed }),
    click,
    choose(way) {
      confirmCaller(way);
      take(way);
    },
    relay,
    leave: () => (assumed ? take(assumed, { notice: assumptionOf(assumed) }) : cancel()),
    cancel,
  };
}

/** A click on a store is about its data, unless it is an empty cache that is drawn to pass messages on. */
function asksForData(board: Board, name: string, isEmpty: boolean, way: Way | undefined): boolean {
  const box = findBox(board, name);
  if (box?.kind === "cdn") return isEmpty;
  if (box?.capacity.role !== "store") return false;
  const hasSubscriber = plainArrowsOf(board).some(
    ({ from, to }) => from === name && findBox(board, to)?.capacity.role !== "store",
  );
  return (way?.steps.length ?? 0) === 0 || !hasSubscriber;
}
