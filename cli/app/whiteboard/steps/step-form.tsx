import type { ReactElement } from "react";
import { TextInput } from "../../controls/text-field.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { canSet, setMiss, setTimer } from "../text/edit-frames.ts";
import { unescaped } from "../text/edit-message.ts";
import {
  changeStep,
  type Diagram,
  type NewStep,
  type Step,
} from "../../../../graders/designs/index.ts";
import { keepInView } from "../state/keep-in-view.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { canFollowMiss } from "./step-offers.ts";
import { endsOf } from "../text/typed-parts.ts";

export interface StepProps {
  readonly diagram: Diagram;
  readonly step: Step;
  readonly index: number;
}

export const ARROWS = {
  solid: "Waits for the reply",
  open: "Does not wait for a reply",
  dotted: "Is itself a reply",
} as const;
export const MISS = {
  label: "Only after a cache miss",
  meaning: "This step is skipped when the cache already had the data.",
} as const;

/** A step's text, its arrow, and when it is taken. */
export function StepForm({ diagram, step, index }: StepProps): ReactElement {
  const { sheet, board, subject } = useWhiteboard();
  const change = (part: Partial<NewStep>, source?: string): void =>
    sheet.edit(
      keepingPlaces((text) => changeStep(text, diagram, step, part)),
      source,
    );
  const dialect = dialectOf(subject?.task);
  const isMiss = step.frames.some(dialect.isMiss);
  const ends = endsOf(board, step);
  const mayMiss =
    isMiss ||
    dialect.parse(step.text) === undefined ||
    (subject && ends && canFollowMiss(subject.task, { board, diagram, count: index }, ends));
  const boxSelect = (end: "from" | "to", label: string): ReactElement => (
    <select
      aria-label={label}
      value={step[end]}
      onChange={({ target }) => change({ [end]: target.value })}
    >
      {[...new Set([...board.boxes.map(({ name }) => name), step[end]])].map((name) => (
        <option key={name} value={name} translate="no">
          {name}
        </option>
      ))}
    </select>
  );
  return (
    <div className="step-form" ref={keepInView}>
      <TextInput
        aria-label="What the step does"
        value={unescaped(step.text)}
        onText={(text) => change({ text }, `step ${step.line}`)}
      />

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
        {mayMiss === true && (
          <label className="check" title={MISS.meaning}>
            <input
              type="checkbox"
              checked={isMiss}
              disabled={!canSet(diagram, step, "miss", dialect)}
              onChange={() => sheet.edit((text) => setMiss(text, diagram, step, !isMiss, dialect))}
            />
            {MISS.label}
          </label>
        )}
        <label
          className="check period"
          title="Enter a time for a poll, a batch or a timer. Leave it empty for a step that runs with every request."
        >
          Runs every
          <TextInput
            inputMode="numeric"
            disabled={!canSet(diagram, step, "timer", dialect)}
            value={String(dialect.secondsIn(step.frames) ?? "")}
            onText={(typed) => {
              const seconds = Number(typed.replace(/\D/g, "").slice(0, 7)) || undefined;
              sheet.edit(
                (text) => setTimer(text, diagram, step, seconds, dialect),
                `timer ${diagram.id} ${index}`,
              );
            }}
          />
          seconds
        </label>
      </div>
    </div>
  );
}
