import { type ReactElement, type ReactNode } from "react";
import { findBox, isSameName, unescaped } from "../../../../graders/designs/index.ts";
import {
  addRowKey,
  type AppliedLine,
  type Clause,
  clausesFor,
  comparisonsIn,
  isExecuted,
  printTests,
  rowKeyAt,
  type Sentence,
  type SentencePart,
  setTests,
  statusOf,
  type StepPlace,
  type Test,
  type TestClause,
} from "../../../../graders/editor/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { OpenSlot } from "./open-slot.ts";
import { CommandSlots, TestSlots } from "./statement-lines.tsx";

interface Props {
  readonly place: StepPlace;
  readonly sentence: Sentence;
  readonly open: OpenSlot | undefined;
  readonly onOpen: (slot: OpenSlot) => void;
  readonly onApply: (applied: AppliedLine) => void;
  /** Extra buttons, shown after the clause buttons of the last operation. */
  readonly children: ReactNode;
}

const WITH_WHERE = new Set(["read", "update", "increment", "write", "delete"]);

/** A step as a sentence. Each editable word is a slot, a button that opens a picker. */
export function StepSentence(props: Props): ReactElement {
  const { place, sentence, onOpen } = props;
  const step = place.at;
  const { parts, note } = sentence;
  if (parts.length === 0)
    return (
      <p className="editor-help">
        <b translate="no">{unescaped(step.text)}</b>
        <br />
        {step.reading.isBookkeeping
          ? "This statement reads and writes no table. Retype it below to change it."
          : "This step is free text. Retype it below, or delete it and add a new step."}
      </p>
    );
  return (
    <div className="editor-sentence">
      {parts.map((part, at) => (
        <PartLines key={at} {...props} part={part} at={at} />
      ))}
      {note !== "" && (
        <button
          type="button"
          className="editor-note"
          onClick={() => onOpen({ kind: "note", part: 0 })}
        >
          <small>Note, not checked:</small> {unescaped(note)}
        </button>
      )}
    </div>
  );
}

function PartLines(props: Props & { part: SentencePart; at: number }): ReactElement {
  const { place, sentence, open, onOpen, onApply, at, part: own } = props;
  const { board } = useWhiteboard();
  const step = place.at;
  const { part, verb, shownVerb, set, where, check, command, takesCommand, action } = own;
  // A command has its own slots for a new key, its TTL and its condition.
  const clauses = own.clauses.filter(
    ({ clause, text }) =>
      command === undefined ||
      (text === undefined
        ? clause.attribute === "onConflict"
        : own.code?.clauses.includes(text) !== false),
  );
  const slot = (target: OpenSlot, label: string, text?: ReactNode): ReactElement => (
    <Slot
      label={label}
      isOpen={JSON.stringify(open) === JSON.stringify(target)}
      onClick={() => onOpen(target)}
    >
      {text}
    </Slot>
  );
  const onChange = (clause: TestClause, tests: readonly Test[]): void =>
    onApply(setTests({ ...place, part: at }, clause, tests));
  const lines = { own, part: at, slot, onChange, isSpelled: isExecuted(place) };
  const hasColumns = !takesCommand;
  const hasWhere = hasColumns && WITH_WHERE.has(verb);
  /** One click names the row by the request's inputs. */
  const keyChip = (clause: "set" | "where"): ReactNode => {
    const keys = rowKeyAt(place, part.data).filter((key) =>
      comparisonsIn(own[clause]).every((it) => !isSameName(it.column, key.column)),
    );
    const add = (): void => onApply(addRowKey({ ...place, part: at }, clause, keys));
    const text = clause === "set" ? keys.map((it) => it.text).join(", ") : printTests(keys);
    return (
      keys.length > 0 && (
        <button type="button" className="editor-slot" translate="no" data-empty onClick={add}>
          <Icon name="plus" /> {text}
        </button>
      )
    );
  };
  const canCheck =
    check.length === 0 &&
    isExecuted(place) &&
    (command === undefined
      ? verb === "read" && !takesCommand
      : verb === "read" || verb === "increment");
  const isSlot = ({ slotOf }: Clause): boolean => slotOf?.includes(verb) === true;
  const clauseSlot = (clause: Clause): OpenSlot => ({ kind: "clause", part: at, clause });
  const defaultOf = ({ attribute }: Clause): ReactNode =>
    attribute === "onConflict" && isExecuted(place) ? <>stop</> : undefined;
  const isCacheRead = verb === "read" && findBox(board, step.to)?.kind === "cache";
  const isCommon = ({ commonFor, attribute }: Clause): boolean =>
    (commonFor?.includes(verb) === true || (isCacheRead && attribute === "ttl")) &&
    !(command !== undefined && ["ttl", "guard"].includes(attribute));
  const common = clausesFor(part).filter(
    (clause) => isCommon(clause) && clauses.every((it) => it.clause.attribute !== clause.attribute),
  );
  const hasTable = part.data !== "" && verb !== "call" && verb !== "work";
  const target = hasTable
    ? `${part.data} in ${step.to}`
    : [step.to, part.data].filter(Boolean).join(": ");
  return (
    <>
      {at > 0 && <small>and in the same transaction</small>}
      <p>
        {command === undefined ? (
          <>
            {step.isReply ? "reply with" : slot({ kind: "verb", part: at }, "Verb", shownVerb)}{" "}
            {step.isReply
              ? slot({ kind: "status", part: at }, "Status", statusOf(step))
              : slot({ kind: "target", part: at }, "Target", target)}{" "}
          </>
        ) : (
          <>
            <CommandSlots {...lines} /> in {slot({ kind: "target", part: at }, "Target", step.to)}
          </>
        )}
        {takesCommand &&
          command === undefined &&
          slot({ kind: "command", part: at }, "Command", <>pick its Redis command</>)}
        {action !== undefined && (
          <>to {slot({ kind: "action", part: at }, "Action", action || undefined)}</>
        )}
        {part.verb === "write" && (hasColumns || set.length > 0) && (
          <span>
            set <TestSlots {...lines} clause="set" />
          </span>
        )}{" "}
        {(hasWhere || where.length > 0) && (
          <span>
            where {hasWhere && keyChip("where")} <TestSlots {...lines} clause="where" />
          </span>
        )}
        {hasColumns && ["insert", "upsert"].includes(verb) && keyChip("set")}
      </p>
      {check.length > 0 && (
        <p>
          and {slot({ kind: "checkAction", part: at }, "Check", own.checkAction)}{" "}
          <TestSlots {...lines} clause="check" />
        </p>
      )}
      <p>
        {clauses.map(({ clause, text }) => (
          <span key={clause.name}>
            {text === undefined && isSlot(clause) && `${lowerFirst(clause.name)} `}
            {slot(clauseSlot(clause), clause.name, text ?? defaultOf(clause))}{" "}
          </span>
        ))}
      </p>
      <div className="editor-clauses" role="group" aria-label="Add a clause">
        {(verb === "send" || verb === "relay") && (
          <button type="button" onClick={() => onOpen({ kind: "consumer", part: at })}>
            <Icon name="worker" /> Who takes it
          </button>
        )}
        {canCheck && (
          <button type="button" onClick={() => onOpen({ kind: "check", part: at })}>
            <Icon name="plus" /> Check: {own.checkAction} …
          </button>
        )}
        {(sentence.parts.length > 1 ? [] : common).map((clause) => (
          <button key={clause.name} type="button" onClick={() => onOpen(clauseSlot(clause))}>
            <Icon name="plus" /> {clause.name}
          </button>
        ))}
        <button type="button" onClick={() => onOpen({ kind: "more", part: at })}>
          <Icon name="plus" /> More
        </button>
        {at === sentence.parts.length - 1 && props.children}
      </div>
    </>
  );
}

interface SlotProps {
  readonly label: string;
  readonly isOpen: boolean;
  readonly onClick: () => void;
  /** The slot's value. If omitted, the slot shows "not said". */
  readonly children?: ReactNode;
}

export function Slot({ label, isOpen, onClick, children }: SlotProps): ReactElement {
  const text = children ?? "not said";
  return (
    <button
      type="button"
      className="editor-slot"
      translate="no"
      data-empty={typeof children !== "string" || undefined}
      aria-label={typeof text === "string" ? `${label}: ${text}` : label}
      aria-expanded={isOpen}
      onClick={onClick}
    >
      {text}
    </button>
  );
}

function lowerFirst(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}
