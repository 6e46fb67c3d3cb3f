/** What the candidate does in an interview: by a control of the page, or by a line in the terminal. */
export type Command =
  | { readonly kind: "note"; readonly text: string; readonly tag?: string }
  /**
   * `search` looks for a clarifying question, `question` asks one of them, and `unlisted` one that has no match.
   * `field` is the text of the awaited field, `notation` a line of a table or an operation, and `change` a change to the design.
   */
  | {
      readonly kind: "search" | "question" | "unlisted" | "field" | "notation" | "change";
      readonly text: string;
    }
  /** The box that the candidate takes for the weakest. */
  | { readonly kind: "box"; readonly text: string; readonly reason?: string | undefined }
  | { readonly kind: "pick"; readonly index: number }
  | { readonly kind: (typeof WORDS)[number] }
  /** `done` without its slash: done with the section, or with the interview? */
  | { readonly kind: "maybe-done" }
  | { readonly kind: "unknown"; readonly word: string };

/** The commands that are one word. */
export const WORDS = [
  "next",
  "ready",
  "pass",
  "undo",
  "back",
  "more",
  "time",
  "steps",
  "pause",
  "ask",
  "hint",
  "skip",
  "twist",
  "done",
  "help",
] as const;
