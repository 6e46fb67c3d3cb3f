import type { ReactElement } from "react";
import {
  type AppliedLine,
  type Clause,
  type ClauseOption,
  optionsOf,
  readSet,
  type SentencePart,
  setClause,
  type StepPlace,
} from "../../../../graders/editor/index.ts";
import { Chip, Entry, Option } from "./choices.tsx";
import type { OpenSlot } from "./open-slot.ts";
import { Picker } from "./picker.tsx";

interface Props {
  readonly place: StepPlace;
  readonly own: SentencePart;
  readonly clause: Clause;
  readonly onApply: (applied: AppliedLine) => void;
  readonly onOpen: (slot: OpenSlot) => void;
  readonly onClose: () => void;
}

/** The placeholder for a clause's value, by the kind of value. */
const EXAMPLES: Readonly<Record<string, string>> = {
  column: "a new column",
  duration: "or 5m",
  number: "or 4",
  percent: "or 5%",
};

/** Lists the options of one clause. A single click chooses both an option and its value. */
export function ClausePicker(props: Props): ReactElement {
  const { place, own, clause, onApply, onOpen, onClose } = props;
  const stated = own.clauses.find((it) => it.clause.attribute === clause.attribute)?.text;
  const options = optionsOf(clause, own.part, place);
  const isStatement = (it: ClauseOption): boolean => it.needsStatement === true;
  const choose = (option: ClauseOption, value = ""): string | undefined => {
    const pairs = option.pairsWith(value);
    if (pairs === undefined) return `That is not a ${option.slot?.kind ?? "value"}.`;
    onApply(setClause(place, clause, pairs));
    return undefined;
  };
  const optionRow = (option: ClauseOption): ReactElement => {
    const { text, meaning, slot } = option;
    if (slot === undefined)
      return (
        <Option
          key={text}
          {...{ text, meaning }}
          isChosen={text === stated}
          onClick={() => choose(option)}
        />
      );
    return (
      <div key={text} className="editor-option" role="group" aria-label={text}>
        <span>
          <b>{text}</b> {meaning && <small>{meaning}</small>}
          <div className="editor-chips">
            {slot.values.map((value) => (
              <Chip
                key={value}
                isChosen={text.replace("…", value) === stated}
                onClick={() => choose(option, value)}
              >
                {value}
              </Chip>
            ))}
            <Entry
              label={text}
              placeholder={EXAMPLES[slot.kind] ?? ""}
              onEnter={(typed) => choose(option, typed)}
            />
          </div>
        </span>
      </div>
    );
  };
  return (
    <Picker title={clause.name} onClose={onClose}>
      {stated !== undefined && (
        <Option
          icon="trash"
          text={`Remove “${stated}”`}
          onClick={() => onApply(setClause(place, clause, []))}
        />
      )}
      {options.some(isStatement) && (
        <Option
          text="only if …"
          meaning="State the condition. The tests run it. To lock a row, read it with a lock first."
          onClick={() => onOpen({ kind: conditionSlot(own), part: place.part ?? 0 })}
        />
      )}
      {options.filter((it) => !isStatement(it)).map(optionRow)}
    </Picker>
  );
}

/** The slot in which an operation states its condition. */
function conditionSlot({ command, takesCommand }: SentencePart): "existence" | "command" | "where" {
  if (command !== undefined && readSet(command) !== undefined) return "existence";
  return takesCommand ? "command" : "where";
}
