import { type ReactElement, useMemo, useState } from "react";
import { withCode } from "../../../ui/markdown/with-code.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { type Entry, entriesOf, indexAnswers } from "./find-answers.ts";
import { useGuide } from "./guide-context.ts";

const HEADINGS: Readonly<Record<Entry["group"], string>> = {
  Figures: "Numbers to give when they ask",
  Questions: "Likely questions",
  Scope: "What is in scope",
  Words: "Words that you may hear",
};
const COMPACT_MATCHES = 5;

/** A searchable list of the given numbers and the answers to clarifying questions. */
export function AnswerSearch({
  isCompact = false,
}: {
  /** Lists only the best matches, for use inside a script step. */
  readonly isCompact?: boolean;
}): ReactElement {
  const { guide, showPanel } = useGuide();
  const [typed, setTyped] = useState("");
  const entries = useMemo(() => entriesOf(guide), [guide]);
  const find = useMemo(() => indexAnswers(entries), [entries]);
  const isSearching = typed.trim() !== "";
  const found = find(typed).slice(0, isCompact ? COMPACT_MATCHES : undefined);
  return (
    <div className="guide-search">
      <input
        type="search"
        aria-label="Search the answers"
        placeholder="They asked about… (type a word)"
        autoComplete="off"
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      {isSearching && <Entries entries={found} />}
      <p role="status">
        {isSearching &&
          found.length === 0 &&
          'Nothing matches. Say: "You decide. Tell me what you assume."'}
      </p>
      {isCompact && (
        <Button variant="link" onClick={() => showPanel("answers")}>
          See all numbers and answers
        </Button>
      )}
      {!isCompact &&
        !isSearching &&
        Object.entries(HEADINGS).map(([group, heading]) => {
          const own = entries.filter((it) => it.group === group);
          return (
            own.length > 0 && (
              <div key={group}>
                <h2>{heading}</h2>
                <Entries entries={own} />
              </div>
            )
          );
        })}
    </div>
  );
}

function Entries({ entries }: { readonly entries: readonly Entry[] }): ReactElement {
  return (
    <ul className="guide-entries">
      {entries.map(({ group, title, text }) => (
        <li key={title + text} data-group={group}>
          {title !== "" && <span>{title}</span>} <span>{withCode(text)}</span>
        </li>
      ))}
    </ul>
  );
}
