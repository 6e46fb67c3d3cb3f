import { useMemo } from "react";
import {
  adviceOf,
  biggestImprovement,
  type Diagnostic,
  type Finding,
  messageOf,
  type Move,
  remedyFor,
  statementOf,
} from "../../../../graders/designs/index.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Idea } from "./idea-text.tsx";

/** The hint for the card's finding, or what is left to improve in a design that holds up. */
export function useIdea(move: Move): Idea {
  const { subject, run } = useWhiteboard();
  const finding = move.kind === "settle" ? move.finding : undefined;
  const holdsUp = move.kind === "done" || move.kind === "fillIn";
  return useMemo(() => {
    if (subject === undefined || run?.calculation === undefined) return {};
    const { calculation, findings } = run;
    if (!holdsUp) return finding ? hintFor(finding, remedyFor(subject, calculation, finding)) : {};
    const weakness = biggestImprovement(subject, calculation) ?? findings[0];
    return weakness ? hintWithStatement(weakness, "The biggest improvement left:") : {};
  }, [subject, run, finding, holdsUp]);
}

function hintFor(finding: Finding, remedy: Diagnostic | undefined): Idea {
  return remedy === undefined
    ? { idea: adviceOf(finding, "app"), lesson: messageOf(finding).lesson }
    : hintWithStatement(remedy);
}

function hintWithStatement(diagnostic: Diagnostic, caption?: string): Idea {
  const parts = [caption, statementOf(diagnostic), adviceOf(diagnostic, "app")];
  return { idea: parts.filter(Boolean).join(" "), lesson: messageOf(diagnostic).lesson };
}
