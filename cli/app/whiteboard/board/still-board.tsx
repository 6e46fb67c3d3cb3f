import { type ReactElement, type ReactNode, useMemo } from "react";
import { type Scene, drawArrows } from "../layout/arrows/draw-arrows.ts";
import { linkKey } from "../layout/link.ts";
import { useUnchanged } from "../state/use-unchanged.ts";
import { ArrowLabel } from "./arrow-label.tsx";
import { ArrowLine } from "./arrow-line.tsx";
import type { ArrowLook } from "./arrow-look.ts";
import type { StepLabel } from "./step-labels.ts";

interface Props {
  readonly scene: Scene;
  readonly arrows: readonly ArrowLook[];
  readonly zoom?: number;
  /** Draws the scene's box with this index. */
  readonly renderBox: (at: number) => ReactNode;
  readonly classOfStep?: (step: StepLabel) => string | undefined;
  readonly onStepClick?: ((step: StepLabel) => void) | undefined;
  /** Extra elements, positioned in board coordinates. */
  readonly children?: ReactNode;
}

/** A read-only board. The top left corner of `scene.room` is aligned with the parent element's. */
export function StillBoard(props: Props): ReactElement {
  const { arrows, zoom = 1, renderBox, classOfStep, onStepClick, children } = props;
  const scene = useUnchanged(props.scene);
  const drawing = useMemo(() => drawArrows(scene), [scene]);
  const { x, y } = scene.room;
  const drawn = arrows.flatMap((look) => {
    const key = linkKey(look);
    const arrow = drawing.get(key);
    return arrow ? { key, look, ...arrow } : [];
  });
  return (
    <div
      className="still-board"
      style={{ transform: `scale(${zoom}) translate(${-x}px, ${-y}px)` }}
    >
      <svg aria-hidden="true">
        {drawn.map(({ key, look, points, caption }) => (
          <ArrowLine key={key} look={look} points={points} caption={caption} />
        ))}
      </svg>
      {children}
      {scene.boxes.map((box, at) => (
        <div key={box.name} className="viewer-seat" style={{ left: box.x, top: box.y }}>
          {renderBox(at)}
        </div>
      ))}
      {drawn.map(
        ({ key, look, label }) =>
          label && (
            <ArrowLabel
              key={key}
              steps={look.labels}
              place={label}
              classOf={classOfStep}
              onClick={onStepClick}
            />
          ),
      )}
    </div>
  );
}
