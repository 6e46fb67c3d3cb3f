import type { Message, Messages } from "../../text/message.ts";

export const EDITIONS = {
  "edition-unreadable": (p: { written: string }): Message => ({
    what: `"edition" in the front matter must be a whole number from 1, and not "${p.written}". This worksheet counts as one of the first edition.`,
  }),
  "edition-unknown": (p: { written: number; graded: number }): Message => ({
    what: `This worksheet follows edition ${p.written} of the rules, and is graded by edition ${p.graded}.`,
    why: "This version of kata has no later edition for it.",
  }),
  "words-not-counted": (p: { words: string; edition: number; hasFindings: boolean }): Message => ({
    what: `Edition ${p.edition} of the rules does not count “${p.words}”, because earlier versions of kata ignored these words. ${
      p.hasFindings ? "They would cause what follows." : "They would cost points."
    }`,
  }),
  "newer-edition": (p: { edition: number; points: number; reached: boolean }): Message => ({
    what: p.reached
      ? `By edition ${p.edition} of the rules, this worksheet would pass with ${p.points} points.`
      : `By edition ${p.edition} of the rules, this worksheet would not pass.`,
    why: "That costs you nothing until you adopt that edition.",
    action: { terminal: "To adopt it, add --upgrade." },
  }),
} satisfies Messages;
