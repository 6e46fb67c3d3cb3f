import { useCallback, useMemo } from "react";
import { type DesignTask, listRequests } from "../../../../graders/designs/index.ts";
import type { Sheet } from "./use-sheet.ts";

/** The worksheet with a place to trace each request. Headings that it lacked are saved only with an edit. */
export function useListedRequests(sheet: Sheet, task: DesignTask): Sheet {
  const { text: written, edit: editWritten } = sheet;
  const text = useMemo(() => listRequests(written, task), [written, task]);
  const edit = useCallback<Sheet["edit"]>(
    (change, source) =>
      editWritten((now) => {
        const listed = listRequests(now, task);
        const changed = change(listed);
        return changed === listed ? now : changed;
      }, source),
    [editWritten, task],
  );
  return text === written ? sheet : { ...sheet, text, edit };
}
