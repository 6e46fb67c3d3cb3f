import { useReactFlow } from "@xyflow/react";
import {
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  useLayoutEffect,
  useRef,
} from "react";
import { IconButton } from "../../controls/icon.tsx";
import type { Point } from "../text/positions.ts";
import { BOX } from "./lay-out.ts";

interface ArrowDialogProps {
  readonly title: string;
  /** Of the box that the arrow points at. */
  readonly corner: Point;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

const GAP = 10;
const MOVES: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
};

/** A small dialog at the tip of an arrow. On a phone, it lies along the bottom of the screen. */
export function ArrowDialog({ title, corner, onClose, children }: ArrowDialogProps): ReactElement {
  const ref = useRef<HTMLDialogElement>(null);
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
    const within = (wanted: number, room: number): string =>
      `${Math.max(GAP, Math.min(wanted, room - GAP))}px`;
    const { offsetWidth: width, offsetHeight: height } = dialog;
    // Below the box or beside it, so that the box stays in sight.
    const [x, y] =
      bottom + height + 2 * GAP < innerHeight
        ? [(left + right - width) / 2, bottom + GAP]
        : [right + GAP, top];
    dialog.style.setProperty("--left", within(x, innerWidth - width));
    dialog.style.setProperty("--top", within(y, innerHeight - height));
    return () => {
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
      onClick={({ target, currentTarget }) => target === currentTarget && onClose()}
      onKeyDown={onKeyDown}
    >
      <div>
        <h2>{title}</h2>
        {children}
        <IconButton icon="remove" label="Cancel" onClick={onClose} />
      </div>
    </dialog>
  );
}

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  // Esc must not end the tracing too, and an undo must not take the arrow's boxes away.
  if (/^(?:escape|z|y)$/i.test(event.key)) event.stopPropagation();
  const [move, target] = [MOVES[event.key], event.target as HTMLElement];
  if (move === undefined || (target.matches("[type=text]") && /Left|Right/.test(event.key))) return;
  event.preventDefault();
  const controls = [
    ...event.currentTarget.querySelectorAll<HTMLElement>(":is(button, input):enabled"),
  ];
  controls.at((controls.indexOf(target) + move) % controls.length)?.focus();
}
