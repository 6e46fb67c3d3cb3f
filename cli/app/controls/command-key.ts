import { latinKey } from "./latin-key.ts";

/** The key that is pressed with Ctrl or ⌘, as `latinKey` names it. */
export function commandKey(event: KeyboardEvent): string | undefined {
  // Windows reports AltGr as Ctrl and Alt, and AltGr+S types a letter on some layouts.
  return (event.ctrlKey || event.metaKey) && !event.altKey ? latinKey(event) : undefined;
}
