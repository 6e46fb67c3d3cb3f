import type { ReactNode } from "react";
import { useShow } from "../state/use-show.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/** How much kata still wants to know. A click leads to the next of it. */
export function OpenCount(): ReactNode {
  const { questions, run } = useWhiteboard();
  const show = useShow();
  const proposals = questions.filter(({ kind }) => kind === "proposal").length;
  const others = run?.findings.filter(({ isQuestion }) => isQuestion === true) ?? [];
  const count = proposals || questions.length + others.length;
  if (count === 0) return undefined;
  const plural = count === 1 ? "" : "s";
  return (
    <button
      type="button"
      className="asks"
      onClick={() => show(proposals > 0 ? undefined : (questions[0]?.lines[0] ?? others[0]?.line))}
    >
      {count} {proposals > 0 ? `line${plural} to confirm` : `open question${plural}`}
    </button>
  );
}
