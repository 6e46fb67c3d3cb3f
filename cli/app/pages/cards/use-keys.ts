import { useWindowEvent } from "../../controls/use-window-event.ts";
import { latinKey } from "../../controls/latin-key.ts";

/** Runs an action when its key is pressed alone, unless the focused control needs that key. */
export function useKeys(actions: Readonly<Record<string, () => void>>): void {
  useWindowEvent("keydown", (event) => {
    const key = latinKey(event);
    const action = actions[key];
    if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    const controls = key === " " || key === "enter" ? "input, button, a" : "input";
    if (document.activeElement?.matches(controls)) return;
    event.preventDefault();
    if (!event.repeat) action();
  });
}
