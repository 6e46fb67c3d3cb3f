import { createContext, use, useCallback, useMemo, useState } from "react";
import type { OpenQuestion } from "../../../../graders/designs/graph/open-question.ts";
import { optionalRequests } from "../../../../graders/designs/judge/plan-for.ts";
import type { Subject } from "../../../../graders/designs/judge/subject.ts";
import { type Outcome, type Scenario, whatIf } from "../../../../graders/designs/judge/what-if.ts";
import { parseWorksheet } from "../../../../graders/designs/document/parse-worksheet.ts";
import type { PageData } from "../../../ui/worksheet/page-data.ts";
import {
  type Board,
  type Diagram,
  readBoard,
} from "../../../../graders/designs/edit/read-board.ts";
import { type Run, questionsOn, runSheet, subjectOf } from "./run-sheet.ts";
import type { Sheet } from "./use-sheet.ts";

/** What the user is looking at and doing. None of it is stored. */
export interface UiState {
  readonly view: "board" | "sheet";
  /** The ID of the side column's tab. */
  readonly tab: string;
  /** The selected box, diagram and step, by name, ID and index. */
  readonly box?: string | undefined;
  readonly diagram?: string | undefined;
  readonly step?: number | undefined;
  /** Whether a click on a box adds a step, and who makes that call if not the obvious box. */
  readonly isTracing: boolean;
  readonly caller?: string | undefined;
  /** The arrow whose meaning is being chosen: a new one, or this part of the selected step. */
  readonly menu?:
    { readonly from: string; readonly to: string; readonly part?: number } | undefined;
  /** Whether a sheet without a board is graded after each edit. A board always is, outside a round. */
  readonly isRunning: boolean;
  readonly isRevealed: boolean;
  readonly scenario: Scenario;
  /** Counts the requests to play the selected diagram. */
  readonly plays: number;
  /** A line of the sheet to go to. */
  readonly goal?: number | undefined;
  /** The box that the interviewer points at, and whether an interview has switched the load and the grade off. */
  readonly highlight?: string | undefined;
  readonly isRunLocked: boolean;
}

export interface Whiteboard {
  readonly sheet: Sheet;
  readonly ui: UiState;
  readonly setUi: (change: Partial<UiState>) => void;
  readonly hasBoard: boolean;
  readonly board: Board;
  readonly diagram: Diagram | undefined;
  readonly subject: Subject | undefined;
  /** The IDs of the requests that need not be traced. */
  readonly optional: readonly string[];
  readonly questions: readonly OpenQuestion[];
  /** Undefined unless it is running. */
  readonly run: Run | undefined;
  readonly outcome: Outcome | undefined;
}

export const WhiteboardContext = createContext<Whiteboard | undefined>(undefined);

export function useWhiteboard(): Whiteboard {
  const whiteboard = use(WhiteboardContext);
  if (whiteboard === undefined) throw new Error("no whiteboard encloses this component");
  return whiteboard;
}

const START: UiState = {
  view: "board",
  tab: "requests",
  isTracing: false,
  isRunning: false,
  isRevealed: false,
  scenario: {},
  plays: 0,
  isRunLocked: false,
};

export function useWhiteboardState({ system, audience }: PageData, sheet: Sheet): Whiteboard {
  const [ui, setWholeUi] = useState({ ...START, isRunning: audience === "answers" });
  const setUi = useCallback<Whiteboard["setUi"]>(
    (change) => setWholeUi((it) => ({ ...it, ...change })),
    [],
  );
  const { text } = sheet;
  const board = useMemo(() => readBoard(text), [text]);
  const worksheet = useMemo(() => parseWorksheet(text), [text]);
  const subject = useMemo(() => subjectOf(system, worksheet), [worksheet]);
  const isRunning = (subject !== undefined || ui.isRunning) && !ui.isRunLocked;
  const run = useMemo(
    () => (isRunning ? runSheet(system, text, ui.isRevealed) : undefined),
    [isRunning, text, ui.isRevealed],
  );
  const questions = useMemo(
    () => run?.report.design?.questions ?? questionsOn(system, text),
    [run, text],
  );
  const outcome = useMemo(
    () =>
      run?.report.design?.hasLoad === true
        ? run.calculation && whatIf(run.calculation, ui.scenario)
        : undefined,
    [run, ui.scenario],
  );
  return {
    sheet,
    ui,
    setUi,
    hasBoard: subject !== undefined,
    board,
    diagram: board.diagrams.find(({ id }) => id === ui.diagram),
    subject,
    optional: optionalRequests(subject, worksheet),
    questions,
    run,
    outcome,
  };
}
