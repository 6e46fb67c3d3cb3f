import { useCallback, useState } from "react";
import { record, redo, startHistory, undo } from "../text/history.ts";

/** The Markdown, which is all that the page stores. */
export interface Sheet {
  readonly text: string;
  /** Changes with the same `source` in a row are undone together. */
  readonly edit: (change: (text: string) => string, source?: string) => void;
  /** Undefined where there is nothing to undo or redo. */
  readonly undo: (() => void) | undefined;
  readonly redo: (() => void) | undefined;
  /** Starts on another document, with no way back: an undo must not put one sheet into another's file. */
  readonly open: (text: string) => void;
  readonly openCount: number;
}

export function useSheet(initial: string): Sheet {
  const [history, setHistory] = useState(() => startHistory(initial));
  const [openCount, setOpenCount] = useState(0);
  const { text, past, future } = history;
  const edit = useCallback<Sheet["edit"]>(
    (change, source) => setHistory((it) => record(it, change(it.text), source)),
    [],
  );
  return {
    text,
    edit,
    undo: past.length === 0 ? undefined : () => setHistory(undo),
    redo: future.length === 0 ? undefined : () => setHistory(redo),
    open(opened) {
      setHistory(startHistory(opened));
      setOpenCount((count) => count + 1);
    },
    openCount,
  };
}
