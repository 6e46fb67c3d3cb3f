import { type RefObject, useLayoutEffect } from "react";

/**
 * Does what a browser does when it loads a page: the focus starts at the content, and a new entry
 * of the history starts at the top. On Back, the browser itself restores the position.
 */
export function useArrival(address: string, content: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const state = history.state as { isVisited?: boolean } | null;
    if (!content.current?.contains(document.activeElement))
      content.current?.focus({ preventScroll: true });
    if (state?.isVisited === true) return;
    history.replaceState({ ...state, isVisited: true }, "");
    scrollTo(0, 0);
  }, [address]);
}
