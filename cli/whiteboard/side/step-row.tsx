import type { ReactElement } from "react";
import { branchOf, timerOf } from "../../../graders/compat/format-2/read-frames.ts";
import { IconButton } from "../icon.tsx";
import { TextInput } from "../sheet/text-field.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { canSet, setMiss, setTimer } from "../text/edit-frames.ts";
import { type NewStep, changeStep, removeStep } from "../text/edit-steps.ts";
import { type Diagram, type Step, findBox } from "../text/read-board.ts";
import { stepChoices } from "../text/trace-click.ts";

interface StepProps {
  readonly diagram: Diagram;
  readonly step: Step;
  readonly index: number;
}

const ARROWS = { solid: "waits", open: "hands off", dotted: "replies" } as const;

/** One step. The selected one can be changed. */
export function StepRow({ diagram, step, index }: StepProps): ReactElement {
  const { sheet, ui, setUi } = useWhiteboard();
  const isSelected = ui.step === index;
  const remarks = [
    ...(step.arrow === "solid" ? [] : [ARROWS[step.arrow]]),
    ...step.frames.map(frameText),
  ];
  const remove = (): void => {
    sheet.edit((text) => removeStep(text, step));
    setUi({ step: undefined, caller: undefined });
  };
  return (
    <li className={isSelected ? "selected" : ""}>
      <button
        type="button"
        className="step"
        aria-expanded={isSelected}
        onClick={() => setUi({ step: isSelected ? undefined : index, caller: undefined })}
      >
        <b>{index + 1}</b>
        <span>
          {step.from} → {step.to}
        </span>
        <span className="soft">
          <code>{step.text}</code>
          {remarks.map((remark, at) => (
            <span key={at} className="tag">
              {remark}
            </span>
          ))}
        </span>
      </button>
      <IconButton icon="remove" label={`Delete step ${index + 1}`} onClick={remove} />
      {isSelected && <StepForm diagram={diagram} step={step} index={index} />}
    </li>
  );
}

/** Only within the side column: on a phone, the board must stay where it is. */
function keepInView(form: HTMLElement | null): void {
  const panel = form?.closest("[role=tabpanel]");
  if (!form || !panel) return;
  const hidden = form.getBoundingClientRect().bottom - panel.getBoundingClientRect().bottom;
  if (hidden > 0) panel.scrollBy(0, hidden + 8);
}

function frameText({ keyword, label, branch }: Step["frames"][number]): string {
  if (keyword === "par") return `side by side: ${branch + 1}`;
  return label === "miss" ? "on a miss" : label || keyword;
}

function StepForm({ diagram, step, index }: StepProps): ReactElement {
  const { sheet, board, subject } = useWhiteboard();
  const change = (part: Partial<NewStep>, source?: string): void =>
    sheet.edit((text) => changeStep(text, diagram, step, part), source);
  const to = findBox(board, step.to);
  const isMiss = step.frames.some((frame) => branchOf([frame]) === "miss");
  const boxSelect = (end: "from" | "to", label: string): ReactElement => (
    <select
      aria-label={label}
      value={step[end]}
      onChange={({ target }) => change({ [end]: target.value })}
    >
      {[...new Set([...board.boxes.map(({ name }) => name), step[end]])].map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
  return (
    <div className="step-form" ref={keepInView}>
      <TextInput
        aria-label="What the step does"
        list="step-choices"
        value={step.text}
        onText={(text) => change({ text }, `step ${step.line}`)}
      />
      <datalist id="step-choices">
        {subject && to && stepChoices(subject, to).map((it) => <option key={it} value={it} />)}
      </datalist>
      <div className="row ends">
        {boxSelect("from", "Caller")} → {boxSelect("to", "Called box")}
      </div>
      <div className="row">
        <select
          aria-label="Whether the caller waits"
          value={step.arrow}
          onChange={({ target }) => change({ arrow: target.value as Step["arrow"] })}
        >
          {Object.entries(ARROWS).map(([arrow, label]) => (
            <option key={arrow} value={arrow}>
              {label}
            </option>
          ))}
        </select>
        <label className="check">
          <input
            type="checkbox"
            checked={isMiss}
            disabled={!canSet(diagram, step, "miss")}
            onChange={() => sheet.edit((text) => setMiss(text, diagram, step, !isMiss))}
          />
          on a miss
        </label>
        <label className="check period">
          every
          <TextInput
            inputMode="numeric"
            disabled={!canSet(diagram, step, "timer")}
            value={String(timerOf(step.frames)?.seconds ?? "")}
            onText={(typed) => {
              const seconds = Number(typed.replace(/\D/g, "").slice(0, 7)) || undefined;
              sheet.edit(
                (text) => setTimer(text, diagram, step, seconds),
                `timer ${diagram.id} ${index}`,
              );
            }}
          />
          s
        </label>
      </div>
    </div>
  );
}
