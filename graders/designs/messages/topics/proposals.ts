import type { Message, Messages } from "../message.ts";

/** What kata asks about a line that it will not read without the user's word. */
export const PROPOSALS = {
  "confirm-step": (p: { from: string; to: string; text: string }): Message => ({
    where: `${p.from} → ${p.to}`,
    what: `What does "${p.text}" do?`,
  }),
  "confirm-block": (p: { label: string }): Message => ({
    what: `When do the steps under "${p.label}" run?`,
  }),
  "confirm-arrow": (p: { from: string; to: string; hasLongDash: boolean }): Message => ({
    what: p.hasLongDash
      ? `This arrow has a long dash. Does ${p.from} wait for ${p.to}?`
      : `This dotted arrow answers no call. Does ${p.from} wait for ${p.to}?`,
  }),
  "confirm-memory": (p: { box: string; text: string }): Message => ({
    what: `${p.box} is no store. Is "${p.text}" in its own memory?`,
  }),
  "confirm-escapes": (): Message => ({
    what: "In Mermaid, `;` ends a statement and `#` hides the rest. Rewrite this line so that it renders?",
  }),
  "confirm-kind": (p: { box: string }): Message => ({ what: `What kind of box is ${p.box}?` }),
  "confirm-shard-key": (p: { box: string; key: string }): Message => ({
    what: `${p.box} is partitioned by "${p.key}". Which key is that?`,
  }),
} satisfies Messages;
