import { type ReactElement, type ReactNode, useRef } from "react";

interface Props {
  readonly label: string;
  /** What will happen. */
  readonly children: ReactNode;
  readonly onConfirm: () => void;
}

export function ConfirmButton({ label, children, onConfirm }: Props): ReactElement {
  const dialog = useRef<HTMLDialogElement>(null);
  const close = (): void => dialog.current?.close();
  return (
    <>
      <button type="button" onClick={() => dialog.current?.showModal()}>
        {label}…
      </button>
      <dialog ref={dialog} aria-label={label}>
        <h2>{label}?</h2>
        <p>{children}</p>
        <button type="button" onClick={close}>
          Cancel
        </button>{" "}
        <button
          type="button"
          className="primary"
          onClick={() => {
            close();
            onConfirm();
          }}
        >
          {label}
        </button>
      </dialog>
    </>
  );
}
