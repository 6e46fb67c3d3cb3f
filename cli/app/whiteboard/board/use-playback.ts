import { useEffect, useEffectEvent, useState } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";

const STEP_MS = 550;

/** The index of the selected request's step that is lighting up, or undefined after the last. */
export function usePlayback(): number | undefined {
  const { ui, diagram, outcome } = useWhiteboard();
  const [current, setCurrent] = useState<number>();
  const stepsToPlay = useEffectEvent(() =>
    outcome === undefined || ui.isTracing ? 0 : (diagram?.steps.length ?? 0),
  );
  useEffect(() => {
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) return undefined;
    let index = 0;
    const advance = (): void => {
      const length = stepsToPlay();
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
  }, [ui.plays]);
  return current;
}
