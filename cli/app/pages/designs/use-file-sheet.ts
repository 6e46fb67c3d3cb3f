import { useLayoutEffect } from "react";
import type { SyncedFile } from "../../data/synced-file.ts";
import { type Sheet, useSheet } from "../../whiteboard/state/use-sheet.ts";

/** A sheet that is saved in a file. A change from elsewhere can be undone like any edit. */
export function useFileSheet(file: SyncedFile): Sheet {
  const sheet = useSheet(file.state.text, (text) => file.edit(text));
  const { edit } = sheet;
  useLayoutEffect(() => {
    edit(() => file.state.text);
    return file.onReplace((text) => edit(() => text));
  }, [file, edit]);
  return sheet;
}
