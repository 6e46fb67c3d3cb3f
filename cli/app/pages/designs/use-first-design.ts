import { useEffect, useRef } from "react";
import { useWorkspace } from "../../data/use-workspace.ts";
import type { OnSubmit } from "../../whiteboard/guide/use-submission.ts";

/** Tells the workspace when a design begins. Returns what submits it to Progress. */
export function useFirstDesign(system: string, text: string, blank: string): OnSubmit {
  const { progress } = useWorkspace();
  const previous = useRef({ text, beforeBlank: blank });

  useEffect(() => {
    const last = previous.current;
    previous.current = { text, beforeBlank: last.text === blank ? last.beforeBlank : last.text };
    // Undoing "Start over" brings the old design back, which is no second try.
    if (last.text === blank && text !== blank && text !== last.beforeBlank)
      progress.recordBlankSheet({ system }).catch(ignore);
  }, [progress, system, text, blank]);

  return (isGuided) => void progress.recordSheet({ system, text, isGuided }).catch(ignore);
}

/** The sheet fails to save for the same reason, and says so. */
function ignore(): void {}
