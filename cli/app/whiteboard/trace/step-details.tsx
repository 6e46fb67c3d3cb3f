import { type ReactElement, type ReactNode, useState } from "react";
import {
  attributeOf,
  attributeProblem,
  changeStep,
  type DesignTask,
  type TypedStep,
} from "../../../../graders/designs/index.ts";
import { IconButton } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { setAttribute } from "../text/edit-message.ts";
import { endsOf, typedParts } from "../text/typed-parts.ts";
import { ALL_ATTRIBUTES, attributesFor, choicesOf, meaningOf, topicOf } from "./attribute-words.ts";
import type { StepProps } from "./step-fields.tsx";

/** Edits a typed step's attributes. Collapsed by default, because their names hint at what can go wrong. */
export function StepDetails(props: StepProps): ReactNode {
  const parts = dialectOf(props.task).parse(props.step.text)?.parts;
  if (parts === undefined) return undefined;
  const count = parts.flatMap(({ pairs = [] }) => pairs).length;
  return (
    <details className="step-details">
      <summary>{count === 0 ? "Details" : `Details (${count})`}</summary>
      {parts.map(({ words, pairs = [] }, part) => (
        <div key={part} role="group" aria-label={words}>
          {parts.length > 1 && <code>{words}</code>}
          <PartDetails {...props} part={part} values={new Map(pairs)} />
        </div>
      ))}
    </details>
  );
}

interface PartProps extends StepProps {
  readonly part: number;
  readonly values: ReadonlyMap<string, string>;
}

function PartDetails({ task, diagram, step, part, values }: PartProps): ReactElement {
  const { sheet, board } = useWhiteboard();
  const [added, setAdded] = useState<string>();
  const ends = endsOf(board, step);
  const typed = typedParts(board, task, step).find((it) => it.part === part);
  const names = [...new Set([...values.keys(), ...(added === undefined ? [] : [added])])];
  const likely: readonly string[] = ends && typed ? attributesFor(task, ends, typed) : [];
  const optionsOf = (offered: readonly string[]): ReactElement[] =>
    offered
      .filter((name) => !names.includes(name))
      .map((name) => (
        <option key={name} value={name}>
          {topicOf(task, name)}
        </option>
      ));
  const write = (name: string, value: string | undefined): void => {
    const message = setAttribute(step.text, part, name, value);
    sheet.edit((text) => changeStep(text, diagram, step, { text: message }));
    if (value === undefined) setAdded(undefined);
  };
  return (
    <>
      {names.map((name) => (
        <Detail
          key={name}
          task={task}
          name={name}
          value={values.get(name) ?? ""}
          operation={typed?.operation}
          onChange={(value) => write(name, value)}
        />
      ))}
      <select aria-label="Add a detail" value="" onChange={({ target }) => setAdded(target.value)}>
        <option value="">Add a detail…</option>
        {optionsOf(likely)}
        <optgroup label="Less usual here">
          {optionsOf(ALL_ATTRIBUTES.filter((name) => !likely.includes(name)))}
        </optgroup>
      </select>
    </>
  );
}

interface DetailProps {
  readonly task: DesignTask;
  readonly name: string;
  readonly value: string;
  readonly operation: TypedStep["operation"];
  readonly onChange: (value: string | undefined) => void;
}

function Detail({ task, name, value, operation, onChange }: DetailProps): ReactElement {
  const [isWrong, setWrong] = useState(false);
  const topic = topicOf(task, name);
  const choices = {
    [value]: value === "" ? "Choose…" : meaningOf(task, name, value),
    ...choicesOf(task, name, operation),
  };
  const enter = (field: HTMLInputElement): void => {
    const typed = field.value.replace(/\s/g, "");
    const isValid = attributeProblem(task, name, typed) === undefined;
    setWrong(typed !== "" && !isValid);
    if (!isValid) return;
    onChange(typed);
    field.value = "";
  };
  return (
    <div className="step-detail">
      <small>{topic}</small>
      <div className="trace-line">
        <select
          aria-label={topic}
          value={value}
          onChange={({ target }) => onChange(target.value || undefined)}
        >
          {Object.entries(choices).map(([choice, meaning]) => (
            <option key={choice} value={choice}>
              {meaning || choice}
            </option>
          ))}
        </select>
        {attributeOf(task, name)?.form !== undefined && (
          <input
            type="text"
            size={6}
            autoCapitalize="off"
            placeholder="or type"
            aria-label={`Another value: ${topic}`}
            aria-invalid={isWrong}
            onBlur={({ target }) => enter(target)}
            onKeyDown={({ key, currentTarget }) => key === "Enter" && enter(currentTarget)}
          />
        )}
        <IconButton icon="remove" label={`Remove: ${topic}`} onClick={() => onChange(undefined)} />
      </div>
      {isWrong && <small role="alert">kata cannot read that value.</small>}
    </div>
  );
}
