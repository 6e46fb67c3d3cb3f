import { useMemo } from "react";
import type { Move } from "../../../../graders/designs/advice/next-move.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { biggestImprovement } from "../words/cure-words.ts";
import { findingText, findingTitle, ideaFor } from "../words/finding-words.ts";
import type { Idea } from "../words/idea.ts";

/** The cure for the card's finding, or what is left to improve in a design that holds up. */
export function useIdea(move: Move): Idea {
  const { subject, run } = useWhiteboard();
  const finding = move.kind === "settle" ? move.finding : undefined;
  const holdsUp = move.kind === "done" || move.kind === "fillIn";
  return useMemo(() => {
    if (subject === undefined || run?.calculation === undefined) return {};
    if (!holdsUp) return finding ? ideaFor(subject, run.calculation, finding) : {};
    const [weakness] = run.findings;
    const {
      idea = weakness &&
        `${findingTitle(weakness).replace(/(?<!\?)$/, ".")} ${findingText(weakness)}`,
      lesson,
    } = biggestImprovement(subject, run.calculation) ?? {};
    return { idea: idea && `The biggest improvement left: ${idea}`, lesson };
  }, [subject, run, finding, holdsUp]);
}
