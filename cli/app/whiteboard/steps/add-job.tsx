import { type ReactNode, useState } from "react";
import { addJob, type Diagram, readBoard, type Step } from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { StepEditor } from "./step-editor.tsx";

/** Adds a background job by its first step. */
export function AddJob({ onAdded }: { readonly onAdded: (diagramId: string) => void }): ReactNode {
  const { sheet, subject } = useWhiteboard();
  const [isOpen, setOpen] = useState(false);
  if (!isOpen)
    return (
      <Button variant="link" onClick={() => setOpen(true)}>
        Add a background job
      </Button>
    );
  const text = emptyJobIn(sheet.text) ? sheet.text : addJob(sheet.text);
  const diagram = emptyJobIn(text);
  if (subject === undefined || diagram === undefined) return undefined;
  const close = (step?: Step): void => {
    setOpen(false);
    if (step) onAdded(diagram.id);
  };
  return (
    <figure className="step-lines">
      <figcaption>New background job: its first step, and how often</figcaption>
      <StepEditor
        place={{ text, subject, dialect: dialectOf(subject.task), diagram, at: 0 }}
        onClose={close}
      />
    </figure>
  );
}

function emptyJobIn(text: string): Diagram | undefined {
  return readBoard(text).diagrams.find(({ isJob, steps }) => isJob && steps.length === 0);
}
