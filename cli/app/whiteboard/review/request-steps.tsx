import type { ReactElement } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";
import { labelOf } from "../steps/requests.ts";
import { StepList } from "../steps/step-list.tsx";
import type { StepEditing } from "./use-step-editing.ts";

interface Props {
  readonly steps: StepEditing;
  readonly isBrief?: boolean;
}

/** The steps of the request that a problem is about. A click opens the editor, which has every other request too. */
export function RequestSteps({
  steps: { diagram, marks, edit },
  isBrief = true,
}: Props): ReactElement {
  const whiteboard = useWhiteboard();
  return (
    <div className="request-steps">
      <header>
        {diagram && <b>{labelOf(whiteboard, diagram)}</b>}
        <button type="button" onClick={() => edit()}>
          {diagram ? "Other requests and jobs" : "Edit a request or a job"}
        </button>
      </header>
      {diagram && (
        <StepList
          key={diagram.id}
          {...{ diagram, marks, isBrief }}
          graded={whiteboard}
          onStep={({ line }) => edit(line)}
          onAdd={() => edit("new")}
        />
      )}
    </div>
  );
}
