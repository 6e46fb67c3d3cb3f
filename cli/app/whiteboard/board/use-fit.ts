import { useReactFlow } from "@xyflow/react";
import { type RefObject, useEffect, useEffectEvent } from "react";
import type { Positions } from "../text/positions.ts";
import { type Layout, boundsOf } from "./lay-out.ts";

const MARGIN = 22;
const MAX_ZOOM = 1.1;
/** On a narrow board, a large design starts legible and is panned, instead of fitting. */
const NARROW = { width: 600, minZoom: 0.55 };

/** Keeps all boxes in view when the frame or the automatic layout changes. Returns a function that does so too. */
export function useFit(
  frame: RefObject<HTMLElement | null>,
  layout: Layout,
  pinned: Positions,
): () => void {
  const flow = useReactFlow();
  const fit = (mayCrop: boolean): void => {
    const { clientWidth = 0, clientHeight = 0 } = frame.current ?? {};
    if (Math.min(clientWidth, clientHeight) <= 2 * MARGIN) return;
    const { x, y, width, height } = boundsOf(layout);
    const room = { width: clientWidth - 2 * MARGIN, height: clientHeight - 2 * MARGIN };
    const fitting = Math.min(MAX_ZOOM, room.width / width, room.height / height);
    const zoom =
      mayCrop && clientWidth < NARROW.width ? Math.max(NARROW.minZoom, fitting) : fitting;
    void flow.setViewport({
      x: (clientWidth - zoom * width) / 2 - zoom * x,
      y: Math.max(MARGIN, (clientHeight - zoom * height) / 2) - zoom * y,
      zoom,
    });
  };
  const refit = useEffectEvent(() => fit(true));
  const isReady = flow.viewportInitialized;
  useEffect(() => {
    const observer = new ResizeObserver(() => refit());
    if (isReady && frame.current !== null) observer.observe(frame.current);
    return () => observer.disconnect();
  }, [frame, isReady]);
  // What the user has placed is in view already.
  const placed = [...layout.positions]
    .flatMap(([name, at]) => (pinned.has(name) ? [] : [at.x, at.y]))
    .join();
  useEffect(() => {
    if (placed !== "") refit();
  }, [placed]);
  return () => fit(false);
}
