/** A `ref` that focuses its element when it appears, so that a screen reader goes on from there. Nothing scrolls. */
export function takeFocus(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true });
}

/** Like `takeFocus`, for a field in which the user goes on typing. */
export function focusAtEnd(field: HTMLInputElement | HTMLTextAreaElement | null): void {
  takeFocus(field);
  field?.setSelectionRange(field.value.length, field.value.length);
}
