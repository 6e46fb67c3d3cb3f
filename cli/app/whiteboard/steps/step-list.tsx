import { type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import {
  type Diagram,
  findBox,
  type BoardStep,
  unescaped,
} from "../../../../graders/designs/index.ts";
import {
  checksBelow,
  isAtomicScript,
  printTests,
  sentenceOf,
  type StepPlace,
} from "../../../../graders/editor/index.ts";
import { isSameLink } from "../layout/link.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { listSteps } from "./listed-steps.ts";

/** A highlight on the step at a line of the worksheet. */
export interface StepMark {
  readonly line: number;
  readonly part?: number | undefined;
  /** The attribute that kata asks about. */
  readonly asked?: string | undefined;
  readonly tone: "warn" | "bad" | "good" | "new";
  readonly tag?: string | undefined;
}

interface Props {
  readonly diagram: Diagram;
  readonly marks: readonly StepMark[];
  /** The whiteboard with the latest grade. */
  readonly graded: Whiteboard;
  readonly selected?: readonly BoardStep[];
  /** Whether a long request shows only the marked steps and their neighbors. */
  readonly isBrief?: boolean;
  /** An extra row to show after the first `count` steps. */
  readonly inserted?: { readonly count: number; readonly row: ReactNode } | undefined;
  readonly onStep: (step: BoardStep) => void;
  readonly onAdd: () => void;
}

const MAX_BRIEF_STEPS = 4;
/** The preposition between a verb and its box, for the verbs that do not use "to". */
const PREPOSITIONS: Readonly<Record<string, string>> = { call: "", work: "in" };

/** Lists a request's steps, grouped by caller. Calls that only forward the request are hidden by default. */
export function StepList(props: Props): ReactNode {
  const { diagram, marks, graded, selected = [], isBrief = false, inserted, onStep, onAdd } = props;
  const { sheet, board, subject } = useWhiteboard();
  const [showsAll, setShowsAll] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const currentLine = (selected[0] ?? marks[0])?.line;
  useEffect(() => scrollToCurrent(list.current), [currentLine, inserted?.count]);
  const { steps } = diagram;
  const markOf = (step: BoardStep | undefined): StepMark | undefined =>
    marks.find(({ line }) => line === step?.line);
  const all = listSteps(board, diagram, []);
  const listed = all.filter(({ step, isInferred, tags }) => {
    const isBare = isInferred && tags.length === 0 && step.reading.parts[0]?.verb === "";
    return (
      showsAll ||
      !isBare ||
      selected.includes(step) ||
      markOf(step)?.tone === "bad" ||
      markOf(step)?.tone === "warn"
    );
  });
  const isFolded =
    isBrief && !showsAll && listed.length > MAX_BRIEF_STEPS && listed.some((it) => markOf(it.step));
  const shown = listed.filter(
    (_, at) => !isFolded || listed.slice(Math.max(0, at - 1), at + 2).some((it) => markOf(it.step)),
  );
  // Keyed by content: a click first saves a typed step, which may shift the step that was clicked.
  const contents = steps.map(({ from, to, text }) => `${from} ${to} ${text}`);
  const keyOf = (index: number): string =>
    `${contents[index]} ${contents.slice(index).filter((it) => it === contents[index]).length}`;
  const items = shown.map(({ step, index, number }, at) => (
    <li key={keyOf(index)}>
      {shown[at - 1]?.step.from !== step.from && <small translate="no">{step.from}</small>}
      <button
        type="button"
        className="step-line"
        data-mark={markOf(step)?.tone}
        aria-current={selected.includes(step) || undefined}
        onClick={() => onStep(step)}
      >
        <i>{number ?? "·"}</i>{" "}
        <StepWords place={{ text: sheet.text, subject, diagram, at: step }} />{" "}
        <Details texts={checksBelow(sheet.text.split("\n"), step.line)} />
        <Details texts={[step.frames.some(isAtomicScript) && "in one atomic script"]} />
        <Repeats count={repeatsOf(graded, diagram, step)} />
        {markOf(step)?.tag && <em>{markOf(step)?.tag}</em>}
      </button>
    </li>
  ));
  if (inserted !== undefined) {
    const position = shown.filter(({ index }) => index < inserted.count).length;
    items.splice(position, 0, <li key="new">{inserted.row}</li>);
  }
  return (
    <div ref={list} className="step-list">
      <ol aria-label="Steps">{items}</ol>
      <div className="step-list-tools">
        <button type="button" onClick={onAdd}>
          + Add a step
        </button>
        {(showsAll || shown.length < steps.length) && (
          <button type="button" onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? "Show fewer" : `Show all ${steps.length} steps`}
          </button>
        )}
      </div>
    </div>
  );
}

function Details({
  texts,
}: {
  readonly texts: readonly (string | false | undefined)[];
}): ReactNode {
  const text = texts.filter(Boolean).join(", ");
  return (
    text !== "" && (
      <span className="step-details" translate="no">
        {" "}
        {text}
      </span>
    )
  );
}

function Repeats({ count }: { readonly count: number | undefined }): ReactNode {
  return (
    count && (
      <span className="step-details soft">
        about {count.toLocaleString("en")} times per request{" "}
      </span>
    )
  );
}

/** Scrolls the list to its current step. Only the list scrolls, so that the page does not jump on a narrow screen. */
function scrollToCurrent(list: HTMLElement | null): void {
  const step = list?.querySelector("[aria-current]") ?? list?.querySelector("[data-mark]");
  if (!list || !step) return;
  const [frame, own] = [list.getBoundingClientRect(), step.getBoundingClientRect()];
  if (own.top < frame.top || own.bottom > frame.bottom - own.height)
    list.scrollTop += own.top - frame.top - frame.height / 3;
}

/** A step's verb, data and box, and then its clauses. */
function StepWords({ place }: { readonly place: StepPlace }): ReactElement {
  const { board } = useWhiteboard();
  const { parts } = sentenceOf(place);
  const { from, to, text } = place.at;
  if (parts.length === 0) return <span translate="no">{unescaped(text)}</span>;
  const words = parts.map(({ part, shownVerb: verb, code, set, where, clauses, action }, at) => {
    if (code !== undefined)
      return (
        code.text !== "" && (
          <span key={at}>
            {at > 0 && " + "}
            <b>{code.text}</b>
            {at === 0 && <span className="soft"> in {to}</span>}
            <Details texts={[...code.clauses, part.check]} />
          </span>
        )
      );
    const hasTable = part.data !== "" && verb !== "call";
    const assigned = set.length > 0 && `set ${set.map((it) => it.text).join(", ")}`;
    const details = [
      action,
      where.length > 0 && `where ${printTests(where)}`,
      ...clauses.map((it) => it.text),
      part.check,
    ];
    const box = from === to && findBox(board, to) ? "its memory" : to;
    return (
      <span key={at}>
        {at > 0 && " + "}
        {verb} {!hasTable && `${PREPOSITIONS[verb] ?? "to"} `}
        <b>{hasTable ? part.data : to}</b>
        {hasTable && at === 0 && verb !== "work" && <span className="soft"> in {box}</span>}
        <Details texts={[assigned]} />
        <Details texts={details} />
      </span>
    );
  });
  return <span translate="no">{words}</span>;
}

/**
 * How often a step runs per request, if at least twice. kata derives this from the problem, so it is known only for
 * a graded step. It is hidden in a mock interview, where the candidate must ask for such numbers.
 */
function repeatsOf(
  { board, run, ui }: Whiteboard,
  { id }: Diagram,
  boardStep: BoardStep,
): number | undefined {
  const blueprint = ui.isRunLocked ? undefined : run?.calculation?.blueprint;
  const route = blueprint?.route(id);
  const graded = board.diagrams
    .find((it) => it.id === id)
    ?.steps.find((it) => isSameLink(it, boardStep) && operationOf(it) === operationOf(boardStep));
  const step = route?.steps.find(({ line }) => line === graded?.line);
  // Show no count for a step in a cache-miss branch, which runs for only some of the lookups.
  const count = route && step && step.branch !== "miss" && blueprint?.countOf(route, step);
  return count && count >= 2 ? Math.round(count) : undefined;
}

function operationOf({ reading }: BoardStep): string {
  return reading.parts.map(({ verb, data }) => `${verb} ${data}`).join();
}
