import { type ReactElement, useState } from "react";
import {
  type Clause,
  filterClauses,
  type SentencePart,
  type StepPlace,
} from "../../../../graders/editor/index.ts";
import { focusAtEnd } from "../../controls/take-focus.ts";
import { Chip, Option } from "./choices.tsx";
import { describeClause, groupClauses } from "./clause-groups.ts";
import { Picker } from "./picker.tsx";

interface Props {
  readonly place: StepPlace;
  readonly part: SentencePart["part"];
  readonly filter?: string | undefined;
  readonly onClause: (clause: Clause) => void;
  readonly onNote: () => void;
  readonly onClose: () => void;
}

/** All clauses that a step can have, by topic. Typing filters them by name, and never reorders them. */
export function ClauseList({
  place,
  part,
  filter = "",
  onClause,
  onNote,
  onClose,
}: Props): ReactElement {
  const [typed, setTyped] = useState(filter);
  const clauses = filterClauses(part, typed);
  return (
    <Picker title="Add a clause" onClose={onClose}>
      <input
        ref={focusAtEnd}
        type="text"
        aria-label="Filter the clauses"
        placeholder="Type to filter"
        autoComplete="off"
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
        onKeyDown={({ key }) => {
          const [only, other] = clauses;
          if (key === "Enter" && only && !other) onClause(only);
        }}
      />
      <p className="soft" role="status">
        {clauses.length === 0 && `No clause has “${typed.trim()}” in its name.`}
      </p>
      <div className="clause-groups">
        {groupClauses(clauses).map(([topic, members]) => (
          <div key={topic} role="group" aria-label={topic}>
            <h4>{topic}</h4>
            {members.map((clause) => (
              <Option
                key={clause.name}
                text={clause.name}
                meaning={describeClause(clause, part, place)}
                onClick={() => onClause(clause)}
              />
            ))}
          </div>
        ))}
      </div>
      <div className="editor-chips">
        <Chip onClick={onNote}>Note, not checked</Chip>
      </div>
    </Picker>
  );
}
