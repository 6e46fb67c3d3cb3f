import { createRoot } from "react-dom/client";
import { type Confirmation, ConfirmDialog } from "../controls/confirm-dialog.tsx";

/** Asks in the middle of a task, where no button could. Resolves to whether the user goes ahead. */
export function askToConfirm(confirmation: Confirmation): Promise<boolean> {
  return new Promise((resolve) => {
    const root = createRoot(document.createElement("div"));
    const answer = (isConfirmed: boolean): void => {
      root.unmount();
      resolve(isConfirmed);
    };
    root.render(<ConfirmDialog {...confirmation} onAnswer={answer} />);
  });
}
