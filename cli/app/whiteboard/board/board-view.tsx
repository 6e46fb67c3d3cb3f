import type { ReactElement } from "react";
import { useTracing } from "../state/use-tracing.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { Canvas } from "./canvas.tsx";
import { Palette } from "./palette.tsx";
import { RequestBar } from "./request-bar.tsx";
import { usePlayback } from "./use-playback.ts";

export function BoardView(): ReactElement {
  const { setUi } = useWhiteboard();
  const { isTracing, stop } = useTracing();
  const playing = usePlayback();
  useWindowEvent("keydown", ({ key, target }) => {
    if (key !== "Escape" || (target as Element).matches("textarea, input[type=text]")) return;
    if (isTracing) stop();
    else setUi({ box: undefined, diagram: undefined });
  });
  return (
    <div className="board">
      <Palette />
      <RequestBar playing={playing} />
      <Canvas playing={playing} />
    </div>
  );
}
