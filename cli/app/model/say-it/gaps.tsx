import type { ReactNode } from "react";
import type { Proposal } from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";

interface Props extends Pick<Proposal, "unused" | "blanks"> {
  readonly words: string;
}

/** What the user said that no change holds, and what the changes need that the user did not say. */
export function Gaps({ words, unused, blanks }: Props): ReactNode {
  if (unused.length === 0 && blanks.length === 0) return null;
  return (
    <div className="proposal-gaps" tabIndex={0}>
      {unused.length > 0 && (
        <>
          <h4>
            Could not be expressed <small>not saved, not graded</small>
          </h4>
          <ul>
            {unused.map(({ start, end, why }) => (
              <li key={start}>
                <q translate="no">{words.slice(start, end)}</q>
                {why?.by === "model" && <small>Your model says: {why.text}</small>}
                {why?.by === "kata" && <small>{withCode(why.text)}</small>}
              </li>
            ))}
          </ul>
        </>
      )}
      {blanks.length > 0 && (
        <>
          <h4>Left blank</h4>
          <ul>
            {blanks.map((it, at) => (
              <li key={at}>{withCode(it)}</li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
