import type { ReactElement, ReactNode } from "react";
import { classNames } from "../../../ui/parts/class-names.ts";
import type { Tone } from "../../../ui/parts/tone.ts";
import { IconButton } from "../../controls/icon.tsx";

/** How much of the canvas a tray covers. */
export const TRAY_PX = 264;

interface Props {
  /** What stands in the circle above the title: a number or an icon. */
  readonly seal: ReactNode;
  readonly tone: Tone;
  readonly title: string;
  readonly text: ReactNode;
  /** The buttons below the text. */
  readonly actions: ReactNode;
  readonly onClose?: (() => void) | undefined;
  readonly className?: string;
  readonly children?: ReactNode;
}

/** A wide panel along the bottom of the canvas, with a heading on the left and content on the right. */
export function Tray(props: Props): ReactElement {
  const { seal, tone, title, text, actions, onClose, className, children } = props;
  return (
    <section className={classNames("tray floats", className)} aria-label={title}>
      <header data-tone={tone}>
        <b className="seal" aria-hidden="true">
          {seal}
        </b>
        <h2>{title}</h2>
        <p>{text}</p>
        <footer>{actions}</footer>
      </header>
      <div className="tray-body">{children}</div>
      {onClose && <IconButton icon="remove" label="Close" onClick={onClose} />}
    </section>
  );
}
