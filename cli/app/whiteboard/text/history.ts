/** The texts that undo and redo lead to. */
export interface History {
  readonly past: readonly string[];
  readonly text: string;
  readonly future: readonly string[];
  /** What made the last change. More changes by the same, such as keystrokes in a field, are one step. */
  readonly source?: string | undefined;
}

const MAX_STEPS = 200;

export function startHistory(text: string): History {
  return { past: [], text, future: [] };
}

export function record(history: History, text: string, source?: string): History {
  if (text === history.text) return history;
  const isContinued = source !== undefined && source === history.source;
  const past = isContinued ? history.past : [...history.past, history.text].slice(-MAX_STEPS);
  return { past, text, future: [], source };
}

export function undo(history: History): History {
  const { past, text, future } = history;
  const last = past.at(-1);
  return last === undefined
    ? history
    : { past: past.slice(0, -1), text: last, future: [text, ...future] };
}

export function redo(history: History): History {
  const [next, ...future] = history.future;
  return next === undefined
    ? history
    : { past: [...history.past, history.text], text: next, future };
}
