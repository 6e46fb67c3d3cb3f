/** A `ref` that focuses its element when it appears, so that a screen reader goes on from there. Nothing scrolls. */
export function takeFocus(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true });
}
