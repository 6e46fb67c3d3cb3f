import type { Note } from "./fleet.ts";

const QUIET_MS = 10_000;

/** Drops a note that was just given. In an outage, every call of every instance fails in the same way. */
export function withoutRepeats(note: Note): Note {
  const recent = new Set<string>();
  return (text) => {
    if (recent.has(text)) return;
    recent.add(text);
    setTimeout(() => recent.delete(text), QUIET_MS).unref();
    note(text);
  };
}
