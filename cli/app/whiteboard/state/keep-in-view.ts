/** Only within the side column: on a phone, the board must stay where it is. */
export function keepInView(form: HTMLElement | null): void {
  const panel = form?.closest("[role=tabpanel]");
  if (!form || !panel) return;
  const hidden = form.getBoundingClientRect().bottom - panel.getBoundingClientRect().bottom;
  if (hidden > 0) panel.scrollBy(0, hidden + 8);
}

/** Brings the heading of a request that has just been opened to the top of the side column. */
export function showRequest(body: HTMLElement | null): void {
  const [request, panel] = [body?.parentElement, body?.closest("[role=tabpanel]")];
  if (request && panel)
    panel.scrollBy(0, request.getBoundingClientRect().top - panel.getBoundingClientRect().top - 14);
}

/** A control that is about to vanish leaves the focus with its step, or else with its tab or card. */
export function keepFocus(control: HTMLElement | null): void {
  const heir =
    control?.closest("li")?.querySelector<HTMLElement>(".step") ??
    control?.closest<HTMLElement>("[role=tabpanel], .coach");
  heir?.focus({ preventScroll: true });
}
