import { type KeyboardEvent, type ReactElement, useState } from "react";
import { findBox, type BoardStep } from "../../../../graders/designs/index.ts";
import {
  type AppliedLine,
  lineNotesText,
  optionsOf,
  sentenceOf,
  setClause,
} from "../../../../graders/editor/index.ts";
import type { StepFocus } from "../state/editor-focus.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { listSteps } from "../steps/listed-steps.ts";
import { LineField } from "./line-field.tsx";
import { Pane } from "./pane.tsx";
import { type OpenSlot, slotFor } from "./open-slot.ts";
import { SlotPicker } from "./slot-picker.tsx";
import { Slot, StepSentence } from "./step-sentence.tsx";
import { StepTools, TransactionButton } from "./step-tools.tsx";
import { useEditor } from "./use-editor.ts";

/** The rules of notes to hide, because the step's sentence already shows the same information. */
const UNSAID = new Set(["removed", "unchanged", "joined"]);

/** Edits one step, as a sentence with slots and as a line of text. Each choice is saved at once. */
export function StepPane({ step, focus }: { step: BoardStep; focus: StepFocus }): ReactElement {
  const { board } = useWhiteboard();
  const { diagram, placeOf, store, show } = useEditor();
  const place = placeOf(step);
  const sentence = sentenceOf(place);
  const [slot, setSlot] = useState<OpenSlot | undefined>(() => slotFor(sentence, focus));
  const [notice, setNotice] = useState(focus.notice);
  const apply = (applied: AppliedLine, next?: OpenSlot): void => {
    const index = store(applied);
    const said = lineNotesText(applied.notes.filter(({ rule }) => !UNSAID.has(rule)));
    setNotice(said);
    if (index === undefined) return;
    setSlot(next);
    if (index !== focus.index) show({ kind: "step", index, notice: said });
  };
  // A clause with nothing to choose, such as "Only on a miss", is added by its first click.
  const open = (next: OpenSlot | undefined): void => {
    const own = sentence.parts[next?.part ?? -1];
    if (next?.kind !== "clause" || own === undefined) return setSlot(next);
    const { clause, part } = next;
    const [only, other] = optionsOf(clause, own.part, place);
    const isStated = own.clauses.some((it) => it.clause.attribute === clause.attribute);
    const pairs = isStated || other || only?.slot ? undefined : only?.pairsWith("");
    if (pairs === undefined) setSlot(next);
    else apply(setClause({ ...place, part }, clause, pairs));
  };
  // Typing anywhere in the sentence filters the clauses.
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    const isInField = target instanceof Element && target.matches("input, textarea");
    if (isInField || ctrlKey || metaKey || altKey || !/^\p{L}$/u.test(key)) return;
    event.preventDefault();
    setSlot({ kind: "more", part: slot?.part ?? 0, filter: key });
  };
  const number = listSteps(board, diagram, [])[focus.index]?.number;
  const isInServer = findBox(board, step.from)?.capacity.role === "logic";
  const caller = (
    <span className="editor-caller">
      {isInServer ? "in" : "from"}{" "}
      <Slot
        label="Box that makes the step"
        isOpen={slot?.kind === "caller"}
        onClick={() => setSlot({ kind: "caller", part: 0 })}
      >
        {step.from}
      </Slot>
    </span>
  );
  return (
    <div className="editor-keys" role="presentation" onKeyDown={onKeyDown}>
      <Pane
        title={number === undefined ? "Step" : `Step ${number}`}
        takesFocus={focus.opens === undefined}
        subtitle={caller}
        tools={<StepTools place={place} />}
        footer={
          <LineField
            place={{ ...place, part: focus.part }}
            notice={notice}
            onApply={apply}
            onClause={(clause) => open({ kind: "clause", part: focus.part ?? 0, clause })}
          />
        }
      >
        <StepSentence {...{ place, sentence }} open={slot} onOpen={open} onApply={apply}>
          <TransactionButton place={place} onApply={apply} />
        </StepSentence>
        {slot && (
          <SlotPicker
            key={JSON.stringify(slot)}
            place={{ ...place, part: slot.part }}
            {...{ sentence, slot }}
            onOpen={open}
            onApply={apply}
          />
        )}
      </Pane>
    </div>
  );
}
