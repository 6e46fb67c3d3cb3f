import { useEffect, useState } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";

const STEP_MS = 550;

/** The index of the selected request's step that is lighting up, or undefined once all are lit. */
export function usePlayback(): number | undefined {
  const { ui, diagram, outcome } = useWhiteboard();
  const [current, setCurrent] = useState<number>();
  const length = diagram?.steps.length ?? 0;
  const isPlaying = outcome !== undefined && !ui.isTracing;
  useEffect(() => {
    if (!isPlaying || matchMedia("(prefers-reduced-motion: reduce)").matches) return undefined;
    let index = 0;
    const advance = (): void => {
      setCurrent(index < length ? index : undefined);
      if (index >= length) clearInterval(timer);
      index += 1;
    };
    const timer = setInterval(advance, STEP_MS);
    advance();
    return () => {
      clearInterval(timer);
      setCurrent(undefined);
    };
  }, [isPlaying, length, ui.plays]);
  return current;
}
