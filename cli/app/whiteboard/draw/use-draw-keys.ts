import { findBox, removeArrow } from "../../../../graders/designs/index.ts";
import { latinKey } from "../../controls/latin-key.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { boxActions } from "../actions/box-actions.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Tool } from "./palette.tsx";
import { canHoldData } from "./place-box.ts";
import type { Drawing } from "./use-drawing.ts";

/** The keys for drawing. Those that move or delete the box in focus work in every stage. */
export function useDrawKeys(
  drawing: Drawing,
  pickTool: (tool: Tool) => void,
  isCompact: boolean,
): void {
  const { sheet, board, ui } = useWhiteboard();
  const { card, open, spot } = drawing;
  const box = findBox(board, ui.box);

  const effectOf = (event: KeyboardEvent, target: HTMLElement): (() => void) | undefined => {
    // On some layouts, the slash shares a key with a digit.
    const key = event.key === "/" ? "/" : latinKey(event);
    const isOnBoard = target.matches("body, .canvas, .draw-toolbar *");
    const isDelete = isOnBoard && (key === "delete" || key === "backspace");
    const arrow = card?.type === "arrow" ? card.arrow : undefined;
    if (key === "escape") return () => pickTool("select");
    if (key === "/") return () => open({ type: "quick", spot });
    if (arrow && key === "f2") return () => open({ type: "label", arrow });
    if (arrow && /^\S$/u.test(event.key))
      return () => open({ type: "label", arrow, firstKey: event.key });
    // With Shift, a letter begins a name.
    const letter = event.shiftKey ? undefined : key;
    if (letter === "a") return () => pickTool("arrow");
    if (letter === "n") return () => drawing.startNote({ from: box?.name });
    if (letter === "d" && box && canHoldData(box.kind)) return () => open({ type: "rows" });
    // Any other letter opens quick add, so that the rest of the word does not act as shortcuts.
    if (/^\p{L}$/u.test(event.key) && target.matches("body, .canvas, .canvas *"))
      return () => open({ type: "quick", spot, firstKey: event.key });
    if (isDelete && arrow)
      return () => drawing.edit((text) => removeArrow(text, arrow, drawing.dialect));
    if (box === undefined) return undefined;
    if (isDelete) return boxActions(sheet, box.name).delete.perform;
    if (key === "f2") return () => open({ type: "name" });
    const isSecondEnter = key === "enter" && target.dataset["box"] === box.name;
    if (!isSecondEnter) return undefined;
    const pane = document.querySelector<HTMLElement>(".editor-pane h2");
    return () =>
      pane && ui.editor?.focus.kind === "box" ? pane.focus() : open({ type: "details" });
  };

  useWindowEvent("keydown", (event) => {
    const target = event.target instanceof HTMLElement ? event.target : document.body;
    const isTaken =
      target.matches("input, textarea, select") || document.querySelector("dialog[open]");
    if (isTaken || event.ctrlKey || event.metaKey || event.altKey) return;
    const worksAnywhere = event.key === "/" || event.key === "Escape";
    if (isCompact && !worksAnywhere && target.closest(".canvas") === null) return;
    const effect = effectOf(event, target);
    if (effect !== undefined) event.preventDefault();
    effect?.();
  });
}
