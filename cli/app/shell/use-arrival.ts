import { type RefObject, useLayoutEffect } from "react";
import { randomId } from "../data/random-id.ts";

/** By entry of the history. The browser would restore a position before the page is there. */
const scrollPositions = new Map<string, number>();
history.scrollRestoration = "manual";

/** Does what a browser does with a new page: the focus starts at the content, and Back returns to the old position. */
export function useArrival(address: string, content: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const state = history.state as { entry?: string } | null;
    const entry = state?.entry ?? randomId();
    history.replaceState({ ...state, entry }, "");
    if (!content.current?.contains(document.activeElement))
      content.current?.focus({ preventScroll: true });
    scrollTo(0, scrollPositions.get(entry) ?? 0);
    const remember = (): void => void scrollPositions.set(entry, scrollY);
    addEventListener("scroll", remember);
    return () => removeEventListener("scroll", remember);
  }, [address, content]);
}
