import { type Fix, readBoard, type Stage, type Step } from "../../../../graders/designs/index.ts";
import { keptFix } from "../../../ui/walk-through/outcome-words.ts";
import { type StageProgress, UNTOUCHED } from "../../../ui/walk-through/progress.ts";
import type { Clicks, Learner } from "./use-learner.ts";

/** How far the learner is in one stage. */
export interface StageState extends StageProgress {
  /** Whether the question is still open, so that nothing may give its answer away. */
  readonly isAsking: boolean;
  readonly pick: Clicks["pick"];
  /** The fix that is on the board. */
  readonly fix: Fix | undefined;
}

export function stageState(stage: Stage, { stages, clicks, isReading }: Learner): StageState {
  const progress = stages.get(stage.id) ?? UNTOUCHED;
  const tried = progress.tried.filter((id) => stage.fixes.some((it) => it.id === id));
  const { pick, fix: chosen = tried.at(-1) } = clicks.get(stage.id) ?? {};
  const isAsking = !isReading && progress.prediction === undefined;
  const fix = stage.fixes.find(({ id }) => id === chosen && (isReading || tried.includes(id)));
  const isDone = tried.some((id) => id === keptFix(stage)?.id);
  return { ...progress, tried, isDone, isAsking, pick, fix: isAsking ? undefined : fix };
}

/** The right answers: names of boxes, or lines of steps. */
export function culpritsOf({ culprit }: Stage): readonly (string | number)[] {
  return culprit.kind === "box" ? culprit.boxes : culprit.lines;
}

/** The ID of a request or job in which a right answer can be seen and clicked: the stage's own, if that will do. */
export function askedDiagram({ culprit, design }: Stage): string | undefined {
  const isCulprit = ({ from, to, line }: Step): boolean =>
    culprit.kind === "box"
      ? culprit.boxes.includes(from) || culprit.boxes.includes(to)
      : culprit.lines.includes(line);
  const ids = readBoard(design.sheet)
    .diagrams.filter(({ steps }) => steps.some(isCulprit))
    .map(({ id }) => id);
  return ids.includes(design.diagram) ? design.diagram : ids[0];
}

/** Without a pick, the learner has asked for the answer. */
export function predict(stage: Stage, learner: Learner, pick?: string | number): void {
  const prediction =
    pick === undefined ? "shown" : culpritsOf(stage).includes(pick) ? "right" : "wrong";
  learner.click(stage.id, { fix: null, ...(pick !== undefined && { pick }) });
  learner.record({ kind: "predicted", stage: stage.id, prediction });
}
