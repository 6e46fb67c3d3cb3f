import { type ReactElement, useState } from "react";
import { isSameName } from "../../../../graders/designs/index.ts";
import {
  type AppliedLine,
  columnChoices,
  type Comparison,
  comparisonsIn,
  OPERATORS,
  pickedComparison,
  rowKeyAt,
  type SentencePart,
  setTests,
  type StepPlace,
  type Test,
  typedComparison,
  valueChoices,
  withTest,
} from "../../../../graders/editor/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { Chip, Entry, ValueChips } from "./choices.tsx";
import type { OpenSlot, ValueSlot } from "./open-slot.ts";
import { Picker } from "./picker.tsx";

interface Props {
  readonly place: StepPlace;
  readonly own: SentencePart;
  readonly slot: ValueSlot;
  readonly onOpen: (slot: OpenSlot | undefined) => void;
  readonly onApply: (applied: AppliedLine, next?: OpenSlot) => void;
}

const NOT_A_VALUE = "Type one value, or a column, “=” and one value.";
const NOT_A_NAME = "Type one name, with only letters, digits and “_”.";
const COLUMN_NAME = /^[\p{L}_][\p{L}\p{N}_]*$/u;

/** Picks the column, the operator and the value of one assignment or comparison. The value completes it. */
export function ValuePicker({ place, own, slot, onOpen, onApply }: Props): ReactElement {
  const { kind: clause, index, joint } = slot;
  const tests: readonly Test[] = own[clause];
  const all = comparisonsIn(tests);
  const beside = all[index ?? -1];
  const old = joint === undefined ? beside : undefined;
  const columns = columnChoices(place, clause);
  const keys = rowKeyAt(place, own.part.data);
  const isTaken = (name: string): boolean =>
    [...(own.verb === "insert" ? [] : keys), ...all].some((it) => isSameName(it.column, name));
  const firstColumn = beside?.column || columns.find((it) => !isTaken(it)) || columns[0];
  const [column = "", setColumn] = useState(firstColumn);
  const [operator, setOperator] = useState(old?.operator || "=");

  const store = (changed: readonly Test[], next?: OpenSlot): void =>
    onApply(setTests(place, clause, changed), next);
  const choose = (picked: Comparison, staysOpen: boolean): undefined => {
    const replaced =
      old ??
      (clause === "set" ? all.find((it) => isSameName(it.column, picked.column)) : undefined);
    const others = tests.filter(
      (it) => clause !== "set" || it === replaced || !isSameName(columnOf(it), picked.column),
    );
    const changed =
      beside && joint
        ? withTest(tests, beside, { joint, tests: [beside, picked] })
        : replaced
          ? withTest(others, replaced, picked)
          : [...tests, picked];
    // After an assignment, offer the next one. After a comparison, offer to join another to it.
    const at = comparisonsIn(changed).indexOf(picked);
    const next = { kind: clause, part: slot.part, ...((clause !== "set" || old) && { index: at }) };
    store(changed, staysOpen ? next : undefined);
  };
  const chooseTyped = (typed: string): string | undefined => {
    const whole = typedComparison(place, clause, typed);
    const picked = whole ?? typedComparison(place, clause, typed, { column, operator });
    return picked === undefined ? NOT_A_VALUE : choose(picked, whole === undefined);
  };
  const change = (name: string, sign: string): void => {
    setColumn(name);
    setOperator(sign);
    // An existing comparison takes a new operator at once. A new column needs a new value too.
    if (old?.column === name && old.operator !== sign)
      choose(pickedComparison(clause, name, sign, old.value), true);
  };
  const nameColumn = (typed: string): string | undefined => {
    if (!COLUMN_NAME.test(typed)) return NOT_A_NAME;
    setColumn(typed);
    return undefined;
  };
  // The table gets a new column together with its value.
  const isNew = column !== "" && !columns.some((it) => isSameName(it, column));
  const titles = {
    set: "Set a column",
    where: "Only rows where …",
    check: `Then ${own.checkAction} …`,
  };
  const title = beside && joint ? `${beside.text} ${joint} …` : (old?.text ?? titles[clause]);
  return (
    <Picker title={title} onClose={() => onOpen(undefined)}>
      {old && (
        <div className="editor-chips">
          {(clause === "set" ? [] : (["and", "or"] as const)).map((it) => (
            <Chip key={it} onClick={() => onOpen({ ...slot, joint: it })}>
              <Icon name="plus" /> {it} …
            </Chip>
          ))}
          <Chip
            label={`Remove “${old.text}”`}
            onClick={() => store(withTest(tests, old, undefined))}
          >
            <Icon name="trash" /> Remove
          </Chip>
        </div>
      )}
      <div className="editor-chips editor-row" role="group" aria-label="Column">
        <b>Column</b>
        {(isNew ? [...columns, column] : columns).map((it) => (
          <Chip key={it} isChosen={isSameName(it, column)} onClick={() => change(it, operator)}>
            {it}
          </Chip>
        ))}
        {clause !== "check" && (
          <Entry
            key={`new ${column}`}
            isFirst={column === ""}
            label="New column"
            placeholder="New column"
            onEnter={nameColumn}
          />
        )}
      </div>
      {clause !== "set" && (
        <div className="editor-chips editor-row" role="group" aria-label="Operator">
          <b>Is</b>
          {OPERATORS.map((it) => (
            <Chip key={it} isChosen={it === signOf(operator)} onClick={() => change(column, it)}>
              {it}
            </Chip>
          ))}
        </div>
      )}
      <div className="editor-chips editor-row" role="group" aria-label="Value">
        <b>Value</b>
        <Entry
          isFirst={column !== ""}
          label="Column and value"
          placeholder={column === "" ? "column = value" : "Type a value"}
          onEnter={chooseTyped}
        />
        <ValueChips
          choices={column === "" ? [] : valueChoices(place, clause, column)}
          chosen={old?.column === column ? [old.value] : []}
          onPick={(value) => choose(pickedComparison(clause, column, operator, value), true)}
        />
      </div>
    </Picker>
  );
}

function columnOf(test: Test): string {
  return "column" in test ? test.column : "";
}

/** The operator's chip. `is null` and `in` are equalities. */
function signOf(operator: string): string {
  return OPERATORS.includes(operator) ? operator : operator.includes("not") ? "!=" : "=";
}
