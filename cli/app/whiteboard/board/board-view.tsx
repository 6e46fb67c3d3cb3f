import type { ReactElement } from "react";
import { Canvas } from "./canvas.tsx";
import { Palette } from "./palette.tsx";
import { RequestBar } from "./request-bar.tsx";
import { usePlayback } from "./use-playback.ts";

export function BoardView(): ReactElement {
  const playing = usePlayback();
  return (
    <div className="board">
      <Palette />
      <RequestBar playing={playing} />
      <Canvas playing={playing} />
    </div>
  );
}
