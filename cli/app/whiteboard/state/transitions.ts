import type { Diagram, Scenario } from "../../../../graders/designs/index.ts";
import type { Stage, UiState } from "./ui-state.ts";

/** The fields that change, or a function that computes them from the current state. */
export type UiChange = Partial<UiState> | ((ui: UiState) => Partial<UiState>);

const TRACE = { stage: "trace", view: "board", box: undefined, step: undefined } as const;

function withIncidents({ incidentRequests }: UiState): Partial<UiState> {
  return { incidentRequests: incidentRequests + 1 };
}

/** Every way in which the UI state changes. A component calls one as `useDispatch().selectBox(name)`. */
export const TRANSITIONS = {
  // Stages and views
  showStage: (stage: Stage): UiChange => ({
    stage,
    view: "board",
    box: undefined,
    step: undefined,
    challenge: undefined,
    followUp: undefined,
    isHintShown: false,
  }),
  showFollowUp: (followUp: number): UiChange => ({ stage: "defend", box: undefined, followUp }),
  showView: (view: UiState["view"]): UiChange => ({ view }),
  showHint: (isHintShown: boolean): UiChange => ({ isHintShown }),
  showInterview: (isInterviewShown: boolean): UiChange => ({ isInterviewShown }),
  fitBoxes:
    (): UiChange =>
    ({ fitRequests }) => ({ fitRequests: fitRequests + 1 }),
  showSheetLine: (line: number | undefined): UiChange => ({ view: "sheet", goal: line }),
  arriveAtLine: (): UiChange => ({ goal: undefined }),

  // Selection
  selectBox: (box: string): UiChange => ({ box }),
  showBox: (box: string): UiChange => ({ box, stage: "draw", view: "board" }),
  deselectBox: (): UiChange => ({ box: undefined }),
  clearSelection: (): UiChange => ({ box: undefined, step: undefined }),
  /** Without an ID, Trace picks the first request that has no steps. */
  traceRequest: (diagram: string | undefined): UiChange => ({
    ...TRACE,
    diagram,
  }),
  showRequest: ({ id }: Diagram, step: number | undefined): UiChange => ({
    ...TRACE,
    diagram: id,
    step,
  }),
  /** New steps go after the selected one, or else to the end. */
  selectStep: (step: number | undefined): UiChange => ({ step }),
  selectStepOf: (diagram: string, step: number): UiChange => ({ diagram, step }),
  chooseCaller:
    (key: string): UiChange =>
    ({ chosenCallers }) => ({ chosenCallers: [...chosenCallers, key] }),

  // The grade, and what-if events
  startRunning: (): UiChange => ({ isRunning: true }),
  stopRunning: (): UiChange => ({ isRunning: false }),
  playIncidents: (): UiChange => withIncidents,
  setRevealed: (isRevealed: boolean): UiChange => ({ isRevealed }),
  changeScenario:
    (change: Scenario): UiChange =>
    ({ scenario }) => ({ scenario: { ...scenario, ...change } }),
  resetScenario: (): UiChange => ({ scenario: {} }),

  // Interviews
  startRound: (): UiChange => ({
    isRunLocked: true,
    isRunning: false,
    isRevealed: false,
    scenario: {},
    stage: "draw",
    isHintShown: false,
  }),
  highlightBox: (highlight: string | undefined): UiChange => ({ highlight }),
  endRound: (): UiChange => ({ isRunLocked: false }),
};
