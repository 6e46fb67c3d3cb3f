import { type ReactElement, type ReactNode, useId, useLayoutEffect, useRef } from "react";
import { createPortal } from "react-dom";
import { classNames } from "../../ui/parts/class-names.ts";
import { IconButton } from "./icon.tsx";

interface Props {
  readonly title: string;
  /** Called for Escape, the close button and a click beside the dialog. */
  readonly onClose: () => void;
  /** Lays the dialog along the left edge, for a long list. */
  readonly isDrawer?: boolean;
  /** The buttons that answer the title. They replace the close button, and the first gets the focus. */
  readonly actions?: ReactNode;
  readonly children?: ReactNode;
}

/** A modal dialog, open while it is rendered. It holds the focus, and then gives it back. */
export function Dialog({ title, onClose, isDrawer, actions, children }: Props): ReactElement {
  const ref = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  const bodyId = useId();
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  // In the body, so that the styles around the button that opens it do not reach it.
  return createPortal(
    <dialog
      ref={ref}
      className={classNames("dialog", isDrawer && "drawer")}
      role={actions ? "alertdialog" : undefined}
      aria-labelledby={titleId}
      aria-describedby={actions ? bodyId : undefined}
      // In development, React closes the dialog once and opens it again.
      onClose={({ currentTarget }) => !currentTarget.open && onClose()}
      // The page's shortcuts would act behind a question, or ask it a second time.
      onKeyDown={(event) => actions && event.stopPropagation()}
      onMouseDown={(event) => {
        if (event.target !== event.currentTarget) return;
        // The press would take the focus from the button that gets it back.
        event.preventDefault();
        // The second click of a double click on that button lands here.
        if (event.detail < 2) onClose();
      }}
    >
      <div>
        <header>
          <h2 id={titleId}>{title}</h2>
          {!actions && <IconButton icon="remove" label="Close" onClick={onClose} />}
        </header>
        <div id={bodyId}>{children}</div>
        {actions && <div className="button-row">{actions}</div>}
      </div>
    </dialog>,
    document.body,
  );
}
