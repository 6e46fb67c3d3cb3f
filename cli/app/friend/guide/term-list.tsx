import type { ReactElement } from "react";
import { termsIn } from "./plain-terms.ts";

/** Explains the words of the trade that a text uses. */
export function TermList({ text }: { readonly text: string }): ReactElement | false {
  const terms = termsIn(text);
  return (
    terms.length > 0 && (
      <details>
        <summary>What these words mean</summary>
        {terms.map(({ name, meaning }) => (
          <p key={name}>
            <strong>{name}:</strong> {meaning}
          </p>
        ))}
      </details>
    )
  );
}
