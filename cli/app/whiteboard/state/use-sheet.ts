import { useCallback, useRef, useState } from "react";
import { type History, record, redo, startHistory, undo } from "../text/history.ts";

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

/** @param onChange hears of each change before it is drawn, so that a slow redraw never saves an old text */
export function useSheet(initial: string, onChange?: (text: string) => void): Sheet {
  const [history, show] = useState(() => startHistory(initial));
  const latest = useRef(history);
  const setHistory = (change: (history: History) => History): void => {
    latest.current = change(latest.current);
    onChange?.(latest.current.text);
    show(latest.current);
  };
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
      setHistory(() => startHistory(opened));
      setOpenCount((count) => count + 1);
    },
    openCount,
  };
}
