import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { placeOf } from "../state/place-of.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { checksBesideQuestions } from "./place-questions.ts";

/** How much kata still wants to know. A click leads to the next of it. */
export function OpenCount(): ReactNode {
  const { sheet, board, questions, run, setUi } = useWhiteboard();
  const design = run?.report.design;
  const proposals = questions.filter(({ kind }) => kind === "proposal").length;
  // The verdict also counts missing sizes and ticks, and the two numbers must agree.
  const others = checksBesideQuestions(design?.isComputed === true ? design : undefined)
    .flatMap(({ faults }) => faults)
    .filter(({ isGate, isQuestion = false }) => isGate && isQuestion);
  const count = proposals || questions.length + others.length;
  if (count === 0) return undefined;
  const show = (): void => {
    const line = questions[0]?.lines[0] ?? others[0]?.line;
    const place =
      proposals > 0 || line === undefined ? { tab: "questions" } : placeOf(sheet.text, board, line);
    flushSync(() => setUi(place));
    const panel = document.querySelector<HTMLElement>("[role=tabpanel]:not([hidden])");
    const goal = panel?.querySelector<HTMLElement>(".question-card.open") ?? panel;
    goal?.focus({ preventScroll: true });
    goal?.scrollIntoView({ block: "nearest" });
  };
  const plural = count === 1 ? "" : "s";
  return (
    <button type="button" className="asks" onClick={show}>
      {count} {proposals > 0 ? `line${plural} to confirm` : `open question${plural}`}
    </button>
  );
}
