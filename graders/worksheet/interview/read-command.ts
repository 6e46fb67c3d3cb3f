/** What a line typed during an interview asks for. */
export type Command =
  | { readonly kind: "note"; readonly text: string; readonly tag?: string }
  | { readonly kind: "question"; readonly text: string }
  | { readonly kind: (typeof WORDS)[number] }
  /** `done` without its slash: done with the section, or with the interview? */
  | { readonly kind: "maybe-done" }
  | { readonly kind: "unknown"; readonly word: string };

const WORDS = [
  "next",
  "back",
  "more",
  "time",
  "pause",
  "ask",
  "hint",
  "skip",
  "twist",
  "done",
  "help",
] as const;

/** Rubric rows by the letter that prefixes a note: `t: weighs two stores`. */
export const TAGS: Readonly<Record<string, string>> = {
  e: "exploration",
  t: "tradeOffs",
  d: "depth",
  f: "failure",
  c: "communication",
  r: "change",
};

const MAX_NOTE_LENGTH = 4000;

/** Matches a question mark, or opening words that make a line a question without one. */
const QUESTION =
  /\?$|^(?:how (?:many|much|long|big|large|often|fast)|what(?:['’]s| is| are| about)|is|are|(?:do|does|should|can|must|will) (?:we|i|it|the|a|an|users?))\s/i;

/** Undefined for an empty line. */
export function readCommand(line: string): Command | undefined {
  const text = line.trim().slice(0, MAX_NOTE_LENGTH);
  if (text === "") return undefined;
  if (text.startsWith("/")) return readSlashCommand(text);
  const bare = text === "?" ? "help" : knownWord(text.replace(/[.!?]$/, ""));
  if (bare !== undefined) return { kind: bare === "done" ? "maybe-done" : bare };
  const [, letter = "", rest = ""] = /^([a-z]):\s*(.+)$/i.exec(text) ?? [];
  const tag = TAGS[letter.toLowerCase()];
  if (tag !== undefined) return { kind: "note", text: rest, tag };
  return { kind: QUESTION.test(text) ? "question" : "note", text };
}

function readSlashCommand(text: string): Command {
  const [, word = "", rest = ""] = /^\/(\S*)\s*(.*)$/s.exec(text) ?? [];
  const kind = knownWord(word);
  if (kind === undefined) return { kind: "unknown", word: word.toLowerCase() };
  return kind === "ask" && rest !== "" ? { kind: "question", text: rest } : { kind };
}

function knownWord(word: string): (typeof WORDS)[number] | undefined {
  return WORDS.find((known) => known === word.toLowerCase());
}
