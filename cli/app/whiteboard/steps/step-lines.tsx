import { type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import {
  type Diagram,
  lineOf,
  type LinePlace,
  printLine,
  type Step,
} from "../../../../graders/designs/index.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { unescaped } from "../text/edit-message.ts";
import { listSteps } from "./listed-steps.ts";
import { StepEditor } from "./step-editor.tsx";

/** A highlight on the step at a line of the sheet. */
export interface StepMark {
  readonly line: number;
  readonly part?: number | undefined;
  /** The attribute in question. */
  readonly asked?: string | undefined;
  readonly tone: "warn" | "bad" | "good";
  readonly tag?: string | undefined;
}

interface Props {
  readonly diagram: Diagram;
  readonly marks: readonly StepMark[];
  /** The line of the step that is being edited. */
  readonly editing: number | "new" | undefined;
  readonly onEditing: (line: number | "new" | undefined) => void;
  readonly onNoPhrase?: ((typed: string) => void) | undefined;
}

/** A request with more steps shows only the marked steps and their neighbors. */
const MAX_UNFOLDED_STEPS = 4;

/** A request's steps as lines of text. A click on a line edits it. */
export function StepLines({ diagram, marks, editing, onEditing, onNoPhrase }: Props): ReactNode {
  const { sheet, board, subject } = useWhiteboard();
  const [showsAll, setShowsAll] = useState(false);
  const [insertAt, setInsertAt] = useState<number>();
  const list = useRef<HTMLElement>(null);
  // A closing editor takes the focus with it.
  useEffect(() => {
    const element = list.current;
    return () => {
      if (editing !== undefined && document.activeElement === document.body) element?.focus();
    };
  }, [editing]);
  if (subject === undefined) return undefined;
  const { steps } = diagram;
  const markOf = (step: Step | undefined): StepMark | undefined =>
    marks.find(({ line }) => line === step?.line);
  const placeOf = (at: Step | number): LinePlace => ({
    text: sheet.text,
    subject,
    dialect: dialectOf(subject.task),
    diagram,
    at,
    part: typeof at === "number" ? undefined : markOf(at)?.part,
    asked: typeof at === "number" ? undefined : markOf(at)?.asked,
  });
  const edited = steps.find(({ line }) => line === editing);
  const end = steps.findLastIndex(({ isReply }) => !isReply) + 1;
  const traced = listSteps(board, diagram, dialectOf(subject.task), []);
  const isBare = (step: Step, at: number): boolean =>
    (traced[at]?.isInferred === true || at >= end) &&
    ["call", "reply"].includes(printLine(lineOf(placeOf(step))));
  const listed = steps.filter(
    (step, at) => showsAll || step === edited || markOf(step) || !isBare(step, at),
  );
  const isFolded = !showsAll && listed.length > MAX_UNFOLDED_STEPS && listed.some(markOf);
  const shown = listed.filter(
    (step, at) =>
      !isFolded || step === edited || [listed[at - 1], step, listed[at + 1]].some(markOf),
  );
  const edit = (line: Props["editing"], count?: number): void => {
    setInsertAt(count);
    onEditing(line);
  };
  const editorAt = (at: Step | number): ReactElement => (
    <StepEditor
      key={typeof at === "number" ? at : at.text}
      place={placeOf(at)}
      onClose={() => edit(undefined)}
      onNoPhrase={onNoPhrase}
      tools={{ onMoved: (to) => edit(to?.line), onInsert: (count) => edit("new", count) }}
    />
  );
  const items = shown.map((step, at) => {
    const [mark, previous] = [markOf(step), shown[at - 1]];
    return (
      <li key={steps.indexOf(step)}>
        {(previous?.from !== step.from || previous.to !== step.to) && (
          <small translate="no">
            {step.from} → {step.to}
          </small>
        )}
        {step === edited ? (
          editorAt(step)
        ) : (
          <button
            type="button"
            className="step-line"
            data-mark={mark?.tone}
            onClick={() => edit(step.line)}
          >
            <i>{traced[steps.indexOf(step)]?.number ?? "·"}</i> <StepText place={placeOf(step)} />{" "}
            {mark?.tag && <em>{mark.tag}</em>}
          </button>
        )}
      </li>
    );
  });
  const count = Math.min(insertAt ?? end, steps.length);
  if (editing === "new")
    items.splice(
      shown.filter((it) => steps.indexOf(it) < count).length,
      0,
      <li key="new">{editorAt(count)}</li>,
    );
  return (
    <figure ref={list} className="step-lines" tabIndex={-1}>
      <figcaption>{subject.task.requests[diagram.id]?.label ?? diagram.name}</figcaption>
      <ol>{items}</ol>
      {editing === undefined && (
        <div className="step-tools">
          <button type="button" onClick={() => edit("new")}>
            + Add a step
          </button>
          {(showsAll || shown.length < steps.length) && (
            <button type="button" onClick={() => setShowsAll(!showsAll)}>
              {showsAll ? "Show fewer" : `Show all ${steps.length} steps`}
            </button>
          )}
        </div>
      )}
    </figure>
  );
}

/** A step in phrases, with its data in bold. Of a transaction, the marked part is underlined. */
function StepText({ place }: { readonly place: LinePlace }): ReactElement {
  const line = lineOf(place);
  const parts = unescaped(printLine(line))
    .split(" + ")
    .map((text, part, all) => {
      const words = text
        .split(/([ ,])/)
        .map((word, at) =>
          word && word === line.parts[part]?.data ? <b key={at}>{word}</b> : word,
        );
      return [
        part > 0 && " + ",
        all.length > 1 && part === place.part ? <u key={part}>{words}</u> : words,
      ];
    });
  return <span translate="no">{parts}</span>;
}
