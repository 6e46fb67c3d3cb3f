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
  "ready",
  "pass",
  "undo",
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

const MOVES_ON =
  /^(?:(?:ok|okay|good|great|alright|so|then)[,.!]? )*(?:(?:let['’]s|we can|can we|i['’]m ready to) (?:move on|go on|continue)(?: to [\w -]{1,30})?|i['’]m ready|moving on)[.!?]?$/i;
const ASKS_FOR_HINT =
  /^(?:(?:can|could|may) (?:i (?:get|have)|you give me) |give me |i need )?(?:a|another) hint(?:,? please)?[.!?]?$/i;
const MAX_NOTE_LENGTH = 4000;
const MAX_SENTENCES = 20;

const FILLER = String.raw`^(?:(?:so|and|also|ok|okay|first|quick question)[,:]? )*`;
const AUXILIARY = "(?:is|are|do|does|should|can|could|must|will|would)";
/** Opening words that make a line a question. "What I would do" and "when the cache is cold" are none. */
const QUESTION = new RegExp(
  `${FILLER}(?:${[
    String.raw`(?:how|what|which|who)(?:['’]s)? (?!(?:i|we|you|it|this|that)\b)`,
    `(?:when|where|why) ${AUXILIARY} `,
    "(?:is|are) ",
    `${AUXILIARY} (?:we|i|you|it|they|there|the|a|an|all|every|user|people|[a-z]+s) `,
    "(?:tell me|i wonder|any (?:limit|requirement|constraint)s?) ",
  ].join("|")})`,
  "i",
);

/** Whether a line is a question even without a question mark. */
export function opensQuestion(text: string): boolean {
  return QUESTION.test(text);
}

/** Each sentence costs a search, so those beyond the maximum stay together. */
export function sentencesOf(text: string): string[] {
  const all = text.split(/(?<=[.?!])(?<!\b(?:e\.g|i\.e|vs)\.)\s+/);
  const rest = all.slice(MAX_SENTENCES);
  return [...all.slice(0, MAX_SENTENCES), ...(rest.length === 0 ? [] : [rest.join(" ")])];
}

/** Undefined for an empty line. */
export function readCommand(line: string): Command | undefined {
  const text = line.trim().slice(0, MAX_NOTE_LENGTH);
  if (text === "") return undefined;
  if (text.startsWith("/")) return readSlashCommand(text);
  const bare = text === "?" ? "help" : knownWord(text.replace(/[.!?]$/, ""));
  if (bare !== undefined) return { kind: bare === "done" ? "maybe-done" : bare };
  if (MOVES_ON.test(text)) return { kind: "ready" };
  if (ASKS_FOR_HINT.test(text)) return { kind: "hint" };
  const [, letter = "", rest = ""] = /^([a-z]):\s*(.+)$/i.exec(text) ?? [];
  const tag = TAGS[letter.toLowerCase()];
  if (tag !== undefined) return { kind: "note", text: rest, tag };
  return { kind: /\?(?:\s|$)/.test(text) || opensQuestion(text) ? "question" : "note", text };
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
