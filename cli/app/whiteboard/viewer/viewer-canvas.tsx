import { type ReactElement, useMemo, useRef } from "react";
import { drawArrows } from "../arrows/draw-arrows.ts";
import { ArrowLabel } from "../board/arrow-label.tsx";
import { ArrowLine } from "../board/arrow-line.tsx";
import type { StepLabel } from "../board/step-labels.ts";
import { useUnchanged } from "../state/use-unchanged.ts";
import type { Size } from "../layout/area.ts";
import { linkKey } from "../layout/link.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { useSize } from "./use-size.ts";
import { ViewerBox } from "./viewer-box.tsx";
import type { ViewerMarks, ViewerPick } from "./viewer-props.ts";
import { viewerScene } from "./viewer-scene.ts";

interface Props {
  readonly frame: readonly string[];
  readonly pick: ViewerPick | undefined;
  readonly marks: ViewerMarks;
}

/** A board that is too large scrolls natively, so that a finger or a wheel can still scroll the page. */
export function ViewerCanvas(props: Props): ReactElement {
  const ref = useRef<HTMLDivElement>(null);
  const size = useSize(ref);
  return (
    <div ref={ref} className="canvas">
      <div className="viewer-scroll" tabIndex={0} role="group" aria-label="Diagram">
        {size && <Diagram {...props} canvas={size} />}
      </div>
    </div>
  );
}

function Diagram({ frame, pick, marks, canvas }: Props & { readonly canvas: Size }): ReactElement {
  const { boxes, arrows, zoom, scene: latest } = viewerScene(useWhiteboard(), frame, canvas);
  const scene = useUnchanged(latest);
  const drawing = useMemo(() => drawArrows(scene), [scene]);
  const { x, y, width, height } = scene.room;
  const drawn = arrows.flatMap((look) => {
    const key = linkKey(look);
    const arrow = drawing.get(key);
    return arrow ? { key, look, ...arrow } : [];
  });
  const highlightOf = ({ line }: StepLabel): string | undefined =>
    marks.steps?.has(line) === true ? `is-${marks.steps.get(line)}` : undefined;
  return (
    <div
      className="viewer-room"
      style={{ width: Math.floor(zoom * width), height: Math.floor(zoom * height) }}
    >
      {zoom * width > canvas.width + 1 && <p className="viewer-more">Scroll sideways for more →</p>}
      <div style={{ transform: `scale(${zoom}) translate(${-x}px, ${-y}px)` }}>
        <svg aria-hidden="true">
          {drawn.map(({ key, look, points }) => (
            <ArrowLine key={key} look={look} points={points} />
          ))}
        </svg>
        {boxes.map((look, at) => (
          <ViewerBox
            key={look.name}
            look={look}
            corner={scene.boxes[at] ?? { x, y }}
            pick={pick}
            highlight={marks.boxes?.get(look.name)}
          />
        ))}
        {drawn.map(
          ({ key, look, label }) =>
            label && (
              <ArrowLabel
                key={key}
                steps={look.labels}
                place={label}
                classOf={highlightOf}
                onClick={pick?.kind === "step" ? ({ line }) => pick.onPick(line) : undefined}
              />
            ),
        )}
      </div>
    </div>
  );
}
