/** A `ref` that gives its element the focus when it appears, without scrolling the canvas. */
export function focusAtOnce(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true });
}
