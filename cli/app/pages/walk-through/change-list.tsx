import type { ReactNode } from "react";
import type { ShownDesign } from "../../../../graders/designs/index.ts";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import { changeSentences } from "../../../ui/walk-through/change-words.ts";
import { StepWords } from "../../whiteboard/viewer/step-words.tsx";
import { stepChanges } from "./step-changes.ts";
import type { Answer } from "./use-answer.ts";

interface Props {
  readonly answer: Answer;
  readonly title: string;
  readonly before: ShownDesign | undefined;
  readonly design: ShownDesign;
  readonly isOpen: boolean;
}

/** How a design differs from the one before: its boxes, its tables and its steps. */
export function ChangeList({ answer, title, before, design, isOpen }: Props): ReactNode {
  const task = answer.page.system.design;
  if (before === undefined || task === undefined) return undefined;
  const sentences = design.changes.flatMap((it) => changeSentences(it, design));
  const requests = stepChanges(task, before, design);
  if (sentences.length + requests.length === 0) return undefined;
  return (
    <Card as="details" isInset padding="compact" className="walk-changes" open={isOpen}>
      <summary>{title}</summary>
      {sentences.length > 0 && <Markdown document={sentences.join(" ")} />}
      {requests.map(({ label, steps }) => (
        <div key={label}>
          <p className="request">{label}</p>
          <ul>
            {steps.map(({ state, step, details, dropped }, at) => (
              <li key={at} className={state}>
                <span className="state">{state}</span>
                <span>
                  <StepWords step={step} details={state === "removed" ? undefined : details} />
                  {dropped.length > 0 && (
                    <small className="dropped">
                      <span className="visually-hidden">Before: </span>
                      <del>{dropped.join(" ")}</del>
                    </small>
                  )}
                </span>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </Card>
  );
}
