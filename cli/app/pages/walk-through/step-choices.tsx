import type { ReactNode } from "react";
import { readBoard, type Stage } from "../../../../graders/designs/index.ts";
import { detailsOf } from "../../whiteboard/viewer/step-details.ts";
import { StepWords } from "../../whiteboard/viewer/step-words.tsx";
import { askedDiagram } from "./stage-state.ts";

/** The list below the board shows this many steps without scrolling. */
const VISIBLE_STEPS = 8;

interface Props {
  readonly stage: Stage;
  readonly onPick: (line: number) => void;
}

/** The steps of a long request, so that all answers to a question about a step are in sight. */
export function StepChoices({ stage, onPick }: Props): ReactNode {
  const asked = askedDiagram(stage);
  const diagram = readBoard(stage.design.sheet).diagrams.find(({ id }) => id === asked);
  if (stage.culprit.kind !== "step" || diagram === undefined) return undefined;
  if (diagram.steps.length <= VISIBLE_STEPS) return undefined;
  return (
    <ol className="walk-steps">
      {diagram.steps.map((step, at) => (
        <li key={at}>
          <button type="button" className="option" onClick={() => onPick(step.line)}>
            <b>{at + 1}</b> <StepWords step={step} details={detailsOf(diagram, step, "none")} />
          </button>
        </li>
      ))}
    </ol>
  );
}
