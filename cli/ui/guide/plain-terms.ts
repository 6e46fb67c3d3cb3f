import { TERMS } from "./glossary.ts";

/** A word of the trade, for an interviewer who has not studied system design. */
export interface Term {
  readonly name: string;
  readonly meaning: string;
}

/** The terms that a text uses. Without a text, all of them. */
export function termsIn(text?: string): Term[] {
  return TERMS.filter(([, spelling]) => text === undefined || spelling.test(text)).map(
    ([name, , meaning]) => ({ name, meaning }),
  );
}

/** For one reading from top to bottom: each call gives the terms of its text that no earlier call gave. */
export function firstUses(): (text: string) => Term[] {
  const defined = new Set<string>();
  return (text) => {
    const terms = termsIn(text).filter(({ name }) => !defined.has(name));
    for (const { name } of terms) defined.add(name);
    return terms;
  };
}
