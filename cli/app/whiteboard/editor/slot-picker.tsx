import type { ReactNode } from "react";
import { diagramNow, findBox, unescaped } from "../../../../graders/designs/index.ts";
import {
  type AppliedLine,
  ACTION_MEANINGS,
  boxTargets,
  CHECK_ACTIONS,
  moveToCaller,
  otherVerbs,
  providerNames,
  type Sentence,
  type SentencePart,
  setCheck,
  setOperation,
  setProviderAction,
  setReplyStatus,
  setStepNote,
  type StepPlace,
  type StepTarget,
  tableTargets,
  VERB_MEANINGS,
} from "../../../../graders/editor/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { BoxChoices } from "./box-choices.tsx";
import { Chip, Entry, Option } from "./choices.tsx";
import { ClauseList } from "./clause-list.tsx";
import { ClausePicker } from "./clause-picker.tsx";
import { CommandPicker } from "./command-picker.tsx";
import { ConsumerPicker } from "./consumer-picker.tsx";
import type { OpenSlot } from "./open-slot.ts";
import { Picker } from "./picker.tsx";
import { ValuePicker } from "./value-picker.tsx";

interface Props {
  readonly place: StepPlace;
  readonly sentence: Sentence;
  readonly slot: OpenSlot;
  readonly onOpen: (slot: OpenSlot | undefined) => void;
  readonly onApply: (applied: AppliedLine, next?: OpenSlot) => void;
}

const STATUSES = ["200", "201", "202", "301", "302", "404", "409", "429"];

/** The picker for the slot that is open. */
export function SlotPicker({ place, sentence, slot, onOpen, onApply }: Props): ReactNode {
  const whiteboard = useWhiteboard();
  const { board } = whiteboard;
  const own = sentence.parts[slot.part];
  const onClose = (): void => onOpen(undefined);
  const { at: step, diagram } = place;
  if (own === undefined) return undefined;
  const { part, verb } = own;
  switch (slot.kind) {
    case "clause":
      return (
        <ClausePicker {...{ place, onApply, onClose, onOpen }} own={own} clause={slot.clause} />
      );
    case "more":
      return (
        <ClauseList
          place={place}
          part={part}
          filter={slot.filter}
          onClause={(clause) => onOpen({ kind: "clause", part: slot.part, clause })}
          onNote={() => onOpen({ kind: "note", part: 0 })}
          onClose={onClose}
        />
      );
    case "set":
    case "where":
    case "check":
      // A new key starts the picker afresh after each added value.
      return <ValuePicker key={step.text} {...{ place, own, slot, onOpen, onApply }} />;
    case "command":
    case "argument":
    case "existence":
    case "expiry":
      return <CommandPicker key={step.text} {...{ place, own, slot, onApply, onClose }} />;
    case "checkAction":
    case "action": {
      const isCheck = slot.kind === "checkAction";
      const choose = (it: string): AppliedLine =>
        isCheck ? setCheck(place, it, own.check) : setProviderAction(place, it);
      return (
        <Picker
          title={isCheck ? "What the check does" : "What the provider does"}
          onClose={onClose}
        >
          {Object.entries(isCheck ? CHECK_ACTIONS : ACTION_MEANINGS).map(([text, meaning]) => (
            <Option
              key={text}
              {...{ text, meaning }}
              isChosen={text === (isCheck ? own.checkAction : own.action)}
              onClick={() => onApply(choose(text))}
            />
          ))}
        </Picker>
      );
    }
    case "consumer":
      return <ConsumerPicker queue={step.to} diagram={diagram} onClose={onClose} />;
    case "note":
      return (
        <Picker title="A note, which kata does not check" onClose={onClose}>
          <Entry
            isFirst
            label="Note"
            placeholder="Any words"
            initial={unescaped(sentence.note)}
            onEnter={(typed) => onApply(setStepNote(place, typed))}
          />
        </Picker>
      );
    case "status":
      return (
        <Picker title="The response’s status" onClose={onClose}>
          <div className="editor-chips">
            {STATUSES.map((status) => (
              <Chip key={status} onClick={() => onApply(setReplyStatus(place, status))}>
                {status}
              </Chip>
            ))}
          </div>
        </Picker>
      );
    case "verb":
      return (
        <Picker title="What the step does" onClose={onClose}>
          {otherVerbs(place, part.verb).map((it) => (
            <Option
              key={it}
              text={it}
              meaning={VERB_MEANINGS[it]}
              isChosen={it === verb}
              onClick={() => onApply(setOperation(place, { verb: it, data: part.data }))}
            />
          ))}
        </Picker>
      );
    case "target":
      return (
        <Picker title="What the step uses" onClose={onClose}>
          <div className="editor-chips">
            {otherTargets(whiteboard, place, own).map(({ box, data }) => (
              <Chip
                key={`${box.name} ${data}`}
                isChosen={box.name === step.to && data === part.data}
                onClick={() => onApply(setOperation(place, { verb, data, to: box.name }))}
              >
                <Icon name={box.kind} /> {data ? `${data} in ${box.name}` : box.name}
              </Chip>
            ))}
          </div>
        </Picker>
      );
    default: {
      const role = findBox(board, step.from)?.capacity.role;
      const move = (name: string, text: string): void => {
        const now = diagramNow(text, diagram);
        const at = now.steps[diagram.steps.indexOf(step)] ?? step;
        onApply(moveToCaller({ ...place, text, diagram: now, at }, name));
      };
      return (
        <Picker title="Move the step to another box" onClose={onClose}>
          <BoxChoices
            label="Boxes"
            boxes={board.boxes.filter(
              ({ kind, capacity }) => [role, "logic"].includes(capacity.role) || kind === "client",
            )}
            newKinds={["service", "worker"]}
            near={step.from}
            chosen={step.from}
            onPick={move}
          />
        </Picker>
      );
    }
  }
}

/** The tables or boxes that the step could target with its current verb. */
function otherTargets({ board }: Whiteboard, place: StepPlace, own: SentencePart): StepTarget[] {
  const { part, verb } = own;
  const caller = findBox(board, place.at.from);
  if (["read", "write", "delete"].includes(part.verb)) return tableTargets(place, caller);
  const boxes = boxTargets(place, caller).filter(({ verbs }) => verbs.includes(verb));
  const box = findBox(board, place.at.to);
  if (box?.kind !== "external") return boxes;
  const providers = providerNames(place).map((data) => ({ box, data, verbs: [verb] }));
  return [...boxes.filter((it) => it.box !== box || providers.length === 0), ...providers];
}
