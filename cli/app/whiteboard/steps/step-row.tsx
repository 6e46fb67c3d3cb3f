import { Fragment, type ReactElement } from "react";
import {
  diagnosticKey,
  type OpenQuestion,
  removeStep,
  type Step,
} from "../../../../graders/designs/index.ts";
import { IconButton } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { gistOf, unescaped } from "../text/edit-message.ts";
import { questionsAt } from "./place-questions.ts";
import { MoveButtons } from "./move-buttons.tsx";
import { QuestionCard } from "./question-card.tsx";
import { StepDetails } from "./step-details.tsx";
import { ARROWS, MISS, StepForm, type StepProps } from "./step-form.tsx";
import { keepingPlaces } from "../layout/keep-places.ts";
import { FindingList } from "../findings/finding-list.tsx";
import { useDispatch } from "../state/use-ui.ts";

/** One step, with kata's questions about it. The selected one can be changed. */
export function StepRow({ diagram, step, index }: StepProps): ReactElement {
  const { sheet, ui, subject, questions } = useWhiteboard();
  const dispatch = useDispatch();
  const message = subject?.format.dialect.parse(step.text);
  const gist = message ? gistOf(step.text) : unescaped(step.text);
  const comment = unescaped(message?.comment ?? "");
  const isSelected = ui.step === index;
  const remarks = [
    ...(step.arrow === "solid" ? [] : [ARROWS[step.arrow]]),
    ...step.frames.map(frameText),
  ];
  const remove = (): void => {
    sheet.edit(keepingPlaces((text) => removeStep(text, step)));
    dispatch.selectStep(undefined);
  };
  const cards = (kind: OpenQuestion["kind"]): ReactElement[] =>
    questionsAt(questions, diagram, step)
      .filter((it) => it.kind === kind)
      .map((it) => (
        <QuestionCard key={`${it.lines[0]} ${diagnosticKey(it)}`} question={it} step={step} />
      ));
  return (
    <li className={isSelected ? "selected" : ""}>
      <button
        type="button"
        className="step"
        aria-expanded={isSelected}
        onClick={() => dispatch.selectStep(isSelected ? undefined : index)}
      >
        <b>{index + 1}</b>
        <span translate="no">
          {step.from} → {step.to}
        </span>
        <span className="soft">
          <code>{gist}</code>
          {comment !== "" && comment !== gist && <i> {comment}</i>}
          {remarks.map((remark, at) => (
            <Fragment key={at}>
              {" "}
              <span className="tag">{remark}</span>
            </Fragment>
          ))}
        </span>
      </button>
      <span className="step-tools">
        <MoveButtons diagram={diagram} index={index} />
        <IconButton icon="remove" label={`Delete step ${index + 1}`} onClick={remove} />
      </span>
      <FindingList isOwn={({ line }) => line === step.line} />
      {cards("rule")}
      {subject && message && (
        <StepDetails task={subject.task} diagram={diagram} step={step} isSelected={isSelected} />
      )}
      {isSelected && <StepForm diagram={diagram} step={step} index={index} />}
      {/* Proposals come and go with each key, and must not move the field that is typed in. */}
      {cards("proposal")}
    </li>
  );
}

function frameText({ keyword, label, branch }: Step["frames"][number]): string {
  if (keyword === "par") return `In parallel, branch ${branch + 1}`;
  const words = unescaped(label).replace(/^miss(?= *(?:$|\[\]))/, MISS.label);
  return (
    words
      .split("[]")
      .map((it) => it.trim())
      .filter(Boolean)
      .join(": ") || keyword
  );
}
