import { CALL_MEANINGS } from "./call-meanings.ts";
import { WRITE_MEANINGS } from "./write-meanings.ts";

/** What one value of an attribute means, in words. `{value}` stands for a duration, or the key in `by:userID`. */
interface Meaning {
  /** As an answer to kata's question. A value without one is not offered. */
  readonly choice?: string;
  /** The same on a button, where all answers in full would fill the screen. */
  readonly shortChoice?: string;
  /** Beside a step on a read-only board. */
  readonly label?: string;
  /**
   * In a flaw drill. It says what is done, and never what is left out, which would give the faulty step away.
   * `{it}` is the step's data, and `{detail}` the author's next words in parentheses.
   */
  readonly narration?: string;
  /** For a safeguard, as the interviewer adds it to a sentence about a write. */
  readonly clause?: string;
}

/** By attribute, and then by value. `*` stands for any other value. */
const MEANINGS: Readonly<Record<string, Readonly<Record<string, Meaning>>>> = {
  ...WRITE_MEANINGS,
  ...CALL_MEANINGS,
};

/** Empty for an unknown value, and for a task's own attributes, which its author words. */
export function meaningOf(attribute: string, value: string): Meaning {
  const values = MEANINGS[attribute] ?? {};
  const wildcard = value.replace(/[^:]*$/, "*");
  return { ...values[wildcard], ...values[value] };
}

/** The values that kata offers when it asks for an attribute, each in words. */
export function choicesFor(attribute: string): Record<string, string> {
  const choices: Record<string, string> = {};
  for (const [value, { choice }] of Object.entries(MEANINGS[attribute] ?? {}))
    if (choice !== undefined) choices[value] = choice;
  return choices;
}
