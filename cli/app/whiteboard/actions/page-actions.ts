import { readPositions } from "../../../../graders/designs/index.ts";
import { tidiedUp } from "../layout/tidy-up.ts";
import type { Dispatch } from "../state/use-ui.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import type { Action } from "./action.ts";

type Name = "undo" | "redo" | "fit" | "print" | "tidyUp" | "escape";

/** The actions that apply to the whole page instead of one box. */
export function pageActions(
  { sheet, editedSheet, ui }: Whiteboard,
  dispatch: Dispatch,
): Record<Name, Action> {
  const tidyUp = (): void => editedSheet.edit(tidiedUp);
  return {
    undo: {
      label: "Undo",
      icon: "undo",
      shortcuts: [{ mod: true, key: "z", shift: false }],
      perform: sheet.undo,
    },
    redo: {
      label: "Redo",
      icon: "redo",
      shortcuts: [
        { mod: true, key: "z", shift: true },
        { mod: true, key: "y" },
      ],
      perform: sheet.redo,
    },
    fit: { label: "Show all boxes", icon: "fit", perform: dispatch.fitBoxes },
    print: { label: "Print", perform: () => print() },
    tidyUp: {
      label: "Tidy up",
      perform: readPositions(editedSheet.text).size > 0 ? tidyUp : undefined,
    },
    escape: {
      label: "Clear the selection",
      shortcuts: [{ key: "escape" }],
      perform: ui.view === "board" ? dispatch.deselectBox : undefined,
    },
  };
}
