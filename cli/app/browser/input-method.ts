const TAKEN_BY_INPUT_METHOD = 229;

/**
 * While a word of Japanese or Chinese is composed, the arrow keys, Enter and Esc choose among its
 * spellings. This hides those presses from every handler of the page.
 */
export function leaveKeysToInputMethod(): void {
  addEventListener("keydown", hideIfComposing, { capture: true });
}

function hideIfComposing(event: KeyboardEvent): void {
  // Safari ends the composition before it reports the last key, so only the key code tells.
  if (!event.isComposing && event.keyCode !== TAKEN_BY_INPUT_METHOD) return;
  // Android reports all typing like this, and the code editor needs to hear of it.
  if (event.key === "Unidentified") return;
  event.stopImmediatePropagation();
  // Otherwise it may close a dialog, or empty a search field.
  if (event.key === "Escape") event.preventDefault();
}
