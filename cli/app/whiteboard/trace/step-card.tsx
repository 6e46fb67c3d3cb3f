import { type ReactNode, useState } from "react";
import type { Diagram, Step } from "../../../../graders/designs/index.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { StepEditor } from "../steps/step-editor.tsx";
import { dialectOf } from "../text/dialect.ts";
import { callerKey } from "../steps/listed-steps.ts";
import { TraceCard } from "./trace-card.tsx";

interface Props {
  readonly diagram: Diagram;
  /** Undefined for a new step at the end. */
  readonly step?: Step;
  readonly onClose: () => void;
}

/** The card in which a step is edited or typed. */
export function StepCard({ diagram, step, onClose }: Props): ReactNode {
  const { sheet, subject } = useWhiteboard();
  const dispatch = useDispatch();
  const [insertAt, onInsert] = useState<number>();
  if (subject === undefined) return undefined;
  const at = insertAt ?? step ?? diagram.steps.findLastIndex(({ isReply }) => !isReply) + 1;
  const close = (applied?: Step): void => {
    if (applied) dispatch.chooseCaller(callerKey(diagram, applied, applied.text));
    onClose();
  };
  return (
    <TraceCard
      at={
        step &&
        (step.from === step.to || step.isReply
          ? { box: step.from }
          : { from: step.from, to: step.to })
      }
      title={
        typeof at === "number" ? (
          "Add a step"
        ) : (
          <span translate="no">
            {at.from} → {at.to}
          </span>
        )
      }
      onClose={onClose}
    >
      <StepEditor
        key={insertAt ?? step?.text}
        place={{ text: sheet.text, subject, dialect: dialectOf(subject.task), diagram, at }}
        onClose={close}
        tools={{ onInsert, onMoved: (to) => dispatch.selectStep(to?.index) }}
      />
    </TraceCard>
  );
}
