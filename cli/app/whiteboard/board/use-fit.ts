import { useReactFlow } from "@xyflow/react";
import { type RefObject, useEffect, useEffectEvent } from "react";
import type { Scene } from "../arrows/draw-arrows.ts";
import { contains, grown } from "../layout/area.ts";
import { startingArea } from "../layout/free-place.ts";
import { MARGIN, viewOf } from "../layout/room.ts";

/** A narrower board has no room to keep free for boxes to come. */
const NARROW = 600;

/** Shows all boxes when the frame changes, after tidying up, and when a new one is out of sight. Returns a function that does so too. */
export function useFit(
  frame: RefObject<HTMLElement | null>,
  { boxes, room }: Scene,
  isTidy: boolean,
): () => void {
  const flow = useReactFlow();

  const fit = (): void => {
    const { clientWidth = 0, clientHeight = 0 } = frame.current ?? {};
    if (Math.min(clientWidth, clientHeight) <= 2 * MARGIN) return;
    const start = startingArea(new Map(boxes.map((it) => [it.name, it])));
    // A tidy board is taken to be complete, unless it has only its client.
    const isGrowing =
      (!isTidy || boxes.length < 2) && clientWidth >= NARROW && contains(start, room);
    void flow.setViewport(
      viewOf(isGrowing ? start : room, { width: clientWidth, height: clientHeight }),
    );
  };
  const onResize = useEffectEvent(fit);
  const onBoxes = useEffectEvent(() => {
    const { clientWidth = 0, clientHeight = 0 } = frame.current ?? {};
    const { x, y, zoom } = flow.getViewport();
    const view = {
      x: -x / zoom,
      y: -y / zoom,
      width: clientWidth / zoom,
      height: clientHeight / zoom,
    };
    if (isTidy || !contains(grown(view, 1), room)) fit();
  });
  const isReady = flow.viewportInitialized;
  useEffect(() => {
    const observer = new ResizeObserver(() => onResize());
    if (isReady && frame.current !== null) observer.observe(frame.current);
    return () => observer.disconnect();
  }, [frame, isReady]);
  useEffect(() => onBoxes(), [boxes.length, isTidy]);
  return fit;
}
