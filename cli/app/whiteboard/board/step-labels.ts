import { duration } from "../../../../graders/worksheet/design/checks/check-latency.ts";
import type { UiState, Whiteboard } from "../state/whiteboard.ts";
import { questionsAt } from "../steps/place-questions.ts";
import { typedParts } from "../steps/typed-parts.ts";
import { gistOf } from "../text/edit-message.ts";
import { type Link, linkKey } from "./lay-out.ts";

export interface StepLabel {
  /** Only the selected request's steps have one. */
  readonly number: string;
  readonly text: string;
  readonly time: string;
  readonly mark: "" | "asked" | "faulty";
  /** What a click selects and opens. */
  readonly place: Partial<UiState>;
}

/** The selected request's steps along an arrow. With none selected, each operation of any request, once. */
export function labelsOn(
  { board, diagram: selected, subject, questions }: Whiteboard,
  arrow: Link,
  faultyLines: ReadonlySet<number | undefined>,
  msByLine: ReadonlyMap<number, number> | undefined,
): StepLabel[] {
  const labels = (selected ? [selected] : board.diagrams).flatMap((diagram) =>
    diagram.steps.flatMap((step, at): StepLabel | [] => {
      if (subject === undefined || step.isReply || linkKey(step) !== linkKey(arrow)) return [];
      const hasOperation = typedParts(board, subject.task, step)[0]?.operation !== undefined;
      const isFaulty = faultyLines.has(step.line);
      if (selected === undefined && !hasOperation && !isFaulty) return [];
      const ms = msByLine?.get(step.line) ?? 0;
      const isAsked = questionsAt(questions, diagram, step).length > 0;
      const hasMenu = hasOperation && subject.task.typedSince !== undefined;
      return {
        number: selected ? String(at + 1) : "",
        text: gistOf(step.text),
        time: ms > 0 ? duration(ms) : "",
        mark: isFaulty ? "faulty" : isAsked ? "asked" : "",
        place: {
          diagram: diagram.id,
          step: at,
          menu: hasMenu ? { from: step.from, to: step.to, part: 0 } : undefined,
        },
      };
    }),
  );
  return [...new Map(labels.map((it) => [it.number + it.mark + it.text, it])).values()];
}
