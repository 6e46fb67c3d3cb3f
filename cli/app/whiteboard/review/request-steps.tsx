import type { ReactElement } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";
import { AddJob } from "../steps/add-job.tsx";
import { StepLines } from "../steps/step-lines.tsx";
import { labelOf } from "../trace/requests.ts";
import type { StepEditing } from "./use-step-editing.ts";

interface Props {
  readonly steps: StepEditing;
  readonly onNoPhrase?: ((typed: string) => void) | undefined;
}

/** The editable steps of a request. A fix may belong elsewhere, so every other request and job is one pick away. */
export function RequestSteps({ steps, onNoPhrase }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  const { diagram, marks, editing, edit, showDiagram } = steps;
  return (
    <div className="request-steps">
      {diagram && (
        <StepLines
          key={diagram.id}
          {...{ diagram, marks, editing }}
          onEditing={edit}
          {...(onNoPhrase && { onNoPhrase })}
        />
      )}
      {editing === undefined && (
        <div className="other-steps">
          <select
            aria-label="Show the steps of a request"
            value=""
            onChange={({ target }) => showDiagram(target.value)}
          >
            <option value="" hidden>
              {diagram ? "Other requests" : "Edit a request"}
            </option>
            {whiteboard.board.diagrams.map((it) => (
              <option key={it.id} value={it.id}>
                {labelOf(whiteboard, it)}
              </option>
            ))}
          </select>
          <AddJob onAdded={showDiagram} />
        </div>
      )}
    </div>
  );
}
