import { useReactFlow } from "@xyflow/react";
import {
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { IconButton } from "../../controls/icon.tsx";
import type { Point } from "../../../../graders/designs/index.ts";
import { BOX } from "../layout/box-size.ts";
import { dialogPlace } from "./dialog-place.ts";

interface ArrowDialogProps {
  readonly title: string;
  /** Of the box that the arrow points at. */
  readonly corner: Point;
  /** Whether closing would lose an arrow, which a stray click must not do. */
  readonly isPending: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

const MOVES: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
};

/** A small dialog about an arrow. On a phone, it lies along the bottom of the screen. */
export function ArrowDialog({
  title,
  corner,
  isPending,
  onClose,
  children,
}: ArrowDialogProps): ReactElement {
  const ref = useRef<HTMLDialogElement>(null);
  const [isReminding, setReminding] = useState(false);
  const flow = useReactFlow();
  const { x: left, y: top } = flow.flowToScreenPosition(corner);
  const { x: right, y: bottom } = flow.flowToScreenPosition({
    x: corner.x + BOX.width,
    y: corner.y + BOX.height,
  });
  useLayoutEffect(() => {
    const dialog = ref.current;
    if (dialog === null) return undefined;
    const opener = document.activeElement as HTMLElement | null;
    dialog.showModal();
    // No choice has the focus, so that a second Enter picks nothing.
    dialog.focus();
    const position = (): void => {
      const canvas = dialog.parentElement ?? document.body;
      const { x, y } = dialogPlace(
        { width: dialog.offsetWidth, height: dialog.offsetHeight },
        { x: left, y: top, width: right - left, height: bottom - top },
        [...canvas.querySelectorAll(".box")].map((it) => it.getBoundingClientRect()),
        canvas.getBoundingClientRect(),
        { width: innerWidth, height: innerHeight },
      );
      dialog.style.setProperty("--left", `${x}px`);
      dialog.style.setProperty("--top", `${y}px`);
    };
    position();
    const observer = new ResizeObserver(position);
    observer.observe(dialog);
    return () => {
      observer.disconnect();
      dialog.close();
      opener?.focus({ preventScroll: true });
    };
  }, [left, top, right, bottom]);
  return (
    <dialog
      ref={ref}
      className="arrow-dialog"
      aria-label={title}
      tabIndex={-1}
      onCancel={onClose}
      // A double click on the box must neither pick nor cancel.
      onClickCapture={(event) => event.detail > 1 && event.stopPropagation()}
      onClick={({ target, currentTarget }) =>
        target === currentTarget && (isPending ? setReminding(true) : onClose())
      }
      onKeyDown={moveFocus}
    >
      <div>
        <h2>{title}</h2>
        {isReminding && (
          <p className="reminder" role="alert">
            This arrow is not drawn yet. Choose what it does, or{" "}
            <button type="button" className="link" onClick={onClose}>
              discard it
            </button>
            .
          </p>
        )}
        {children}
        <IconButton
          icon="remove"
          label={isPending ? "Discard this arrow" : "Cancel"}
          onClick={onClose}
        />
      </div>
    </dialog>
  );
}

/** The arrow keys go from control to control, as in a menu. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const [move, target] = [MOVES[event.key], event.target as HTMLElement];
  if (move === undefined || (target.matches("[type=text]") && /Left|Right/.test(event.key))) return;
  event.preventDefault();
  const controls = [
    ...event.currentTarget.querySelectorAll<HTMLElement>(":is(button, input):enabled"),
  ];
  controls.at((controls.indexOf(target) + move) % controls.length)?.focus();
}
