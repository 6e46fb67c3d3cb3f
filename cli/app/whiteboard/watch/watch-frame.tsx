import { type ComponentProps, type ReactElement, type ReactNode, useEffect } from "react";
import type { Tone } from "../../../ui/parts/tone.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { Canvas } from "../canvas/canvas.tsx";
import { withCode } from "../findings/findings.tsx";
import { Tray, TRAY_PX } from "../frame/tray.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";

/** The tray's heading and its close handler. */
export interface Heading {
  readonly seal: ReactNode;
  readonly tone: Tone;
  readonly title: string;
  readonly text: string;
  readonly onClose: () => void;
}

interface Props {
  readonly canvas: ComponentProps<typeof Canvas>;
  /** The boxes to zoom in on where the whole board would be too small to read. */
  readonly narrowFocus?: readonly (string | undefined)[];
  readonly heading: Heading;
  /** Replaces the heading's text. */
  readonly text?: ReactNode;
  readonly actions: ReactNode;
  readonly children?: ReactNode;
}

/** The share of a narrow stage that the stacked tray covers, as in `tray.css`. */
const STACKED_SHARE = 0.55;

/** A canvas with a tray, which takes the focus and closes on Escape. */
export function WatchFrame(props: Props): ReactElement {
  const { canvas, narrowFocus, heading, text, actions, children } = props;
  const { ui } = useWhiteboard();
  useWindowEvent("keydown", ({ key }) => {
    const isTaken = document.querySelector("dialog[open]") !== null;
    if (key === "Escape" && ui.box === undefined && !isTaken) heading.onClose();
  });
  useEffect(() => {
    // Move the focus into the tray, because the button that opened it has been unmounted.
    const first =
      document.querySelector<HTMLElement>(".watch-player > :nth-child(2)") ??
      document.querySelector<HTMLElement>(".watch footer button");
    first?.focus({ preventScroll: true });
  }, []);
  const isStacked = matchMedia("(width < 48rem)").matches;
  const view = isStacked
    ? {
        bottomPx: STACKED_SHARE * innerHeight,
        focus: narrowFocus?.filter((it) => it !== undefined),
      }
    : { bottomPx: TRAY_PX };
  return (
    <Canvas {...view} {...canvas}>
      {canvas.children}
      <Tray
        {...heading}
        className="watch"
        title={heading.title.replaceAll("`", "")}
        text={text ?? withCode(heading.text)}
        actions={actions}
      >
        {children}
      </Tray>
    </Canvas>
  );
}
