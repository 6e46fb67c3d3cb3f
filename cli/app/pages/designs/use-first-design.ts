import { useEffect, useRef } from "react";
import { useStableCallback } from "../../controls/use-stable-callback.ts";
import { useWorkspace } from "../../data/use-workspace.ts";

/** Long enough to take back a wrong click, and too short to read a finding and act on it. */
const SETTLE_MS = 1_500;

/**
 * Reports the user's own sheet whenever they have finished a thought: after a pause, or on leaving a
 * field, but never in the middle of typing. The workspace judges it, so the board does no extra work.
 */
export function useFirstDesign(system: string, text: string, blank: string): void {
  const { progress } = useWorkspace();
  const reported = useRef(text);
  const previous = useRef({ text, beforeBlank: blank });
  const opened = useRef(text);
  const report = useStableCallback((isHandedIn: boolean): void => {
    if (text === blank || text === (isHandedIn ? opened : reported).current) return;
    reported.current = text;
    progress.recordSheet({ system, text, isHandedIn }).catch(ignore);
  });

  useEffect(() => {
    const last = previous.current;
    previous.current = { text, beforeBlank: last.text === blank ? last.beforeBlank : last.text };
    // Undoing "Start over" brings the old design back, which is no second try.
    if (last.text === blank && text !== blank && text !== last.beforeBlank)
      progress.recordBlankSheet({ system }).catch(ignore);
    const timer = setTimeout(() => isField(document.activeElement) || report(false), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [progress, system, text, blank, report]);

  useEffect(() => {
    // Switching to another window, to look something up, also takes the focus from a field.
    const onLeave = ({ target }: Event): void => {
      if (isField(target) && document.hasFocus()) report(false);
    };
    const onKey = ({ key, target }: KeyboardEvent): void => {
      if (key === "Enter" && target instanceof HTMLInputElement) report(false);
    };
    document.addEventListener("focusout", onLeave);
    document.addEventListener("keydown", onKey);
    return () => {
      document.removeEventListener("focusout", onLeave);
      document.removeEventListener("keydown", onKey);
      report(true);
    };
  }, [report]);
}

function isField(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.matches("textarea, [contenteditable], input:not([type=radio], [type=checkbox])")
  );
}

/** The sheet fails to save for the same reason, and says so. */
function ignore(): void {}
