import { flushSync } from "react-dom";
import { placeOf } from "./place-of.ts";
import { useWhiteboard } from "./whiteboard.ts";
import type { Finding } from "../../../../graders/designs/advice/findings.ts";
import { placeOfPart } from "./graded-parts.ts";
import { useTracing } from "./use-tracing.ts";

/** Goes to where the page shows a line of the sheet, and to what there is to do. Without a line, to the questions. */
export function useShow(): (line: number | undefined) => void {
  const { sheet, board, setUi } = useWhiteboard();
  return (line) => {
    const place = line === undefined ? { tab: "questions" } : placeOf(sheet.text, board, line);
    flushSync(() => setUi(place));
    if (place.tab === undefined) return;
    const panel = document.querySelector<HTMLElement>(`[data-tab=${place.tab}]`);
    const all = (selector: string): HTMLElement[] => [
      ...(panel?.querySelectorAll<HTMLElement>(selector) ?? []),
    ];
    const [goal = panel] = [
      ...all(".ticks").filter(({ dataset }) => Number(dataset["line"]) >= (line ?? Infinity)),
      ...[
        ".selected:has(.findings li) .step",
        ".selected .question-card.open",
        ".selected .step",
        ".question-card.open",
        ".keys[data-asked=true] button",
        ".count input",
      ].flatMap(all),
    ];
    goal?.focus({ preventScroll: true });
    goal?.scrollIntoView({ block: goal.matches(".step, .question-card") ? "start" : "nearest" });
  };
}

/** Goes to where a finding can be settled. */
export function useShowFinding(): (finding: Finding) => void {
  const { sheet, board, subject, setUi } = useWhiteboard();
  const show = useShow();
  const { resume } = useTracing();
  return ({ line, lacksFieldOf, lacksStep }) => {
    if (lacksStep !== undefined) {
      const { request, before } = lacksStep;
      resume(request);
      // New steps go after the selected one.
      const { step = 0 } = before ? placeOf(sheet.text, board, before.line) : {};
      if (step > 0) setUi({ step: step - 1, caller: before?.from.name });
      return;
    }
    if (lacksFieldOf === undefined) return show(line);
    const isOperation = subject?.system.operations.some(({ id }) => id === lacksFieldOf) === true;
    setUi(placeOfPart(sheet.text, isOperation ? "api" : "dataModel"));
  };
}
