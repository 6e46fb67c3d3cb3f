import type { DesignTask, ShownDesign, Stage } from "../../../../graders/designs/index.ts";
import type { Highlight, ViewerMarks } from "../../whiteboard/viewer/viewer-props.ts";
import { culpritsOf } from "./stage-state.ts";
import { stepChanges } from "./step-changes.ts";

/** The learner's pick and the right answers. */
export function answerMarks(stage: Stage, pick: string | number | undefined): ViewerMarks {
  const [boxes, steps] = [new Map<string, Highlight>(), new Map<number, Highlight>()];
  const mark = (place: string | number, highlight: Highlight): unknown =>
    typeof place === "string" ? boxes.set(place, highlight) : steps.set(place, highlight);
  if (pick !== undefined) mark(pick, "picked");
  for (const place of culpritsOf(stage)) mark(place, "right");
  return { boxes, steps };
}

/** The boxes and steps that are new or changed. */
export function changeMarks(
  task: DesignTask,
  before: ShownDesign,
  design: ShownDesign,
): ViewerMarks {
  const [boxes, steps] = [new Map<string, Highlight>(), new Map<number, Highlight>()];
  for (const change of design.changes) {
    if (change.kind === "box-added") boxes.set(change.box, "new");
    if (change.kind === "box-changed") boxes.set(change.box, "changed");
  }
  for (const { state, step } of stepChanges(task, before, design).flatMap((it) => it.steps))
    if (state !== "removed") steps.set(step.line, state);
  return { boxes, steps };
}
