import { type ReactFlowProps, useReactFlow, type Viewport } from "@xyflow/react";
import { type RefObject, use, useEffect, useEffectEvent, useRef } from "react";
import { isArranged } from "../../../../graders/designs/index.ts";
import { useStableCallback } from "../../controls/use-stable-callback.ts";
import type { Scene } from "../layout/arrows/draw-arrows.ts";
import { contains } from "../layout/area.ts";
import { startingArea } from "../layout/free-place.ts";
import { MARGIN, roomFor, viewOf } from "../layout/room.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { KeptViewContext } from "./kept-view.ts";

/** How much of the canvas the top bar covers. */
export const TOP_BAR_PX = 68;
/** Height reserved for the dock. It is the same in all stages, so that switching stages moves no box. */
export const DOCK_PX = 200;
/** Below this canvas width, the viewport reserves no space for boxes that the user may add. */
const NARROW_PX = 600;
const ANIMATION_MS = 250;
const FOCUS_ZOOM = 1.5;

interface FitOptions {
  readonly isTidy: boolean;
  readonly isCompact: boolean;
  readonly focus: readonly string[] | undefined;
  readonly bottomPx: number;
}

/**
 * Shows all boxes when the frame changes, on request, after tidying up, and when a new or growing box is out of sight.
 * Stages without a tray or a focus share one view.
 */
export function useFit(
  frame: RefObject<HTMLElement | null>,
  { boxes, arrows, room }: Scene,
  { isTidy, isCompact, focus, bottomPx }: FitOptions,
): Pick<ReactFlowProps, "defaultViewport" | "onMoveEnd"> {
  const flow = useReactFlow();
  const { ui, sheet } = useWhiteboard();
  const kept = use(KeptViewContext);
  const isShared = focus === undefined && bottomPx === DOCK_PX;
  const freeSize = (): { width: number; height: number } => {
    const { clientWidth = 0, clientHeight = 0 } = frame.current ?? {};
    return { width: clientWidth, height: clientHeight - TOP_BAR_PX - bottomPx };
  };
  const cacheKey = (): string =>
    [frame.current?.clientWidth, frame.current?.clientHeight, sheet.openCount, boxes.length].join();
  const keep = (view: Viewport | undefined): void => {
    if (isShared) kept.current = view && { view, cacheKey: cacheKey() };
  };
  const show = (view: Viewport, animates: boolean): void => {
    const isInstant = !animates || matchMedia("(prefers-reduced-motion: reduce)").matches;
    void flow.setViewport(view, { duration: isInstant ? 0 : ANIMATION_MS });
  };

  const fit = (animates: boolean, shown = focus): void => {
    const free = freeSize();
    if (Math.min(free.width, free.height) <= 2 * MARGIN) return;
    const start = startingArea(boxes);
    // Leave space for more boxes if the board is nearly empty, or is hand-placed and still small.
    const isGrowing =
      free.width >= NARROW_PX && (boxes.length < 2 || (!isTidy && contains(start, room)));
    const focused = boxes.filter(({ name }) => shown?.includes(name) === true);
    const whole = isGrowing && !isCompact ? start : room;
    const view =
      focused.length > 0 ? viewOf(roomFor(focused), free, FOCUS_ZOOM) : viewOf(whole, free);
    const belowBar = { ...view, y: view.y + TOP_BAR_PX };
    keep(focused.length > 0 ? undefined : belowBar);
    show(belowBar, animates);
  };
  const resume = useEffectEvent((animates: boolean): void => {
    if (isShared && kept.current?.cacheKey === cacheKey()) show(kept.current.view, animates);
    else fit(animates);
  });
  const former = useRef(boxes);
  const onBoxes = (): void => {
    const { width, height } = freeSize();
    const { x, y, zoom } = flow.getViewport();
    const view = {
      x: -x / zoom,
      y: (TOP_BAR_PX - y) / zoom,
      width: width / zoom,
      height: height / zoom,
    };
    const lost = boxes.filter((box, index) => {
      const before = former.current[index];
      return !contains(view, box) && (before === undefined || contains(view, before));
    });
    const isRemoval = boxes.length < former.current.length;
    // On a narrow canvas, show only the new box and its caller. The whole board would be unreadable.
    const newest = lost.at(-1)?.name ?? "";
    const caller = arrows.find(({ to }) => to === newest)?.from ?? newest;
    const shown = width < NARROW_PX ? [caller, newest] : focus;
    // The shared view may no longer show the boxes that changed in another view.
    if (!isShared) kept.current = undefined;
    keep(kept.current?.view);
    if (isTidy) fit(false);
    else if (lost.length > 0 && !isRemoval) fit(true, shown);
  };
  const isReady = flow.viewportInitialized;
  useEffect(() => {
    const observer = new ResizeObserver(() => resume(false));
    if (isReady && frame.current !== null) observer.observe(frame.current);
    return () => observer.disconnect();
  }, [frame, isReady]);
  const focusKey = focus?.join("\n");
  useEffect(() => resume(true), [focusKey, bottomPx]);
  useOnChange(ui.fitRequests, () => fit(true));
  // Do not follow a box that the user moves.
  const isByHand = isArranged(sheet.text);
  const shapes = boxes.map(({ x, y, width, height }) => [width, height, isByHand || [x, y]]);
  useOnChange([shapes, arrows.length, isTidy].join(), onBoxes);
  useEffect(() => {
    former.current = boxes;
  });
  // Remember only the user's pans and zooms. React Flow passes no event for programmatic moves.
  const onMoveEnd = useStableCallback((event: unknown, view: Viewport) => {
    if (event) keep(view);
  });
  return { ...(kept.current && { defaultViewport: kept.current.view }), onMoveEnd };
}

/** Calls `react` when `value` changes, but not on mount. */
function useOnChange(value: string | number, react: () => void): void {
  const seen = useRef(value);
  useEffect(() => {
    if (seen.current !== value) react();
    seen.current = value;
  });
}
