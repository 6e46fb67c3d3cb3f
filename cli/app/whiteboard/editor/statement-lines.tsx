import { Fragment, type ReactElement, type ReactNode } from "react";
import {
  comparisonsIn,
  readSet,
  type SentencePart,
  switchJoint,
  type Test,
  type TestClause,
} from "../../../../graders/editor/index.ts";
import { Icon } from "../../controls/icon.tsx";
import type { OpenSlot } from "./open-slot.ts";

interface Props {
  readonly own: SentencePart;
  /** The index of the operation in its step. */
  readonly part: number;
  /** Whether an empty slot says what it adds. */
  readonly isSpelled: boolean;
  readonly slot: (own: OpenSlot, label: string, text?: ReactNode) => ReactElement;
  readonly onChange: (clause: TestClause, tests: readonly Test[]) => void;
}

const ADD_LABELS = { set: "Set a column", where: "Add a condition", check: "Add to the check" };

/** A statement's assignments, its condition or its check, with a slot for each comparison and one to add another. */
export function TestSlots(props: Props & { clause: TestClause }): ReactNode {
  const { own, part, slot, clause, isSpelled, onChange } = props;
  const tests: readonly Test[] = own[clause];
  const all = comparisonsIn(tests);
  const joined = (items: readonly Test[], joint: string, isAlone: boolean): ReactNode =>
    items.map((it, at) => (
      <Fragment key={at}>
        {at > 0 && clause !== "set" && (
          <>
            <button
              type="button"
              className="editor-slot"
              data-empty
              title={`Switch to “${joint === "and" ? "or" : "and"}”`}
              onClick={() => onChange(clause, switchJoint(tests, it))}
            >
              {joint}
            </button>{" "}
          </>
        )}
        {"joint" in it ? (
          <>
            {!isAlone && "( "}
            {joined(it.tests, it.joint, false)}
            {!isAlone && ") "}
          </>
        ) : (
          <>{slot({ kind: clause, part, index: all.indexOf(it) }, clause, it.text)} </>
        )}
      </Fragment>
    ));
  return (
    <>
      {joined(tests, "and", tests.length === 1)}
      {slot(
        { kind: clause, part },
        ADD_LABELS[clause],
        <>
          <Icon name="plus" />
          {isSpelled && (clause === "set" ? " column" : " condition")}
        </>,
      )}
    </>
  );
}

/** A Redis command, with a slot for each argument. `SET` also has slots for the options that it lacks. */
export function CommandSlots({ own: { command = [] }, part, slot }: Props): ReactNode {
  const set = readSet(command);
  const [name, ...rest] = set ? command.slice(0, 3) : command;
  return (
    <>
      {slot({ kind: "command", part }, "Command", name)}{" "}
      {rest.map((it, at) => (
        <Fragment key={at}>
          {slot({ kind: "argument", part, index: at + 1 }, at === 0 ? "Key" : "Value", it)}{" "}
        </Fragment>
      ))}
      {set && (
        <>
          {slot({ kind: "existence", part }, "Only if", set.condition ?? <>only if …</>)}{" "}
          {slot(
            { kind: "expiry", part },
            "Expires after",
            set.ttlSeconds === undefined ? <>expires after …</> : `EX ${set.ttlSeconds}`,
          )}{" "}
          {set.others.join(" ")}
        </>
      )}
    </>
  );
}
