import type { Diagram, Step } from "../../../../graders/designs/index.ts";
import { isSameLink } from "../layout/link.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

/**
 * How often a step runs for one request, if that is more than once. kata derives this from the problem, so it knows it
 * only for a step that was graded. A mock interview keeps such numbers until the candidate asks.
 */
export function repeatsOf(
  { board, run, ui }: Whiteboard,
  { id }: Diagram,
  step: Step,
): number | undefined {
  const blueprint = ui.isRunLocked ? undefined : run?.calculation?.blueprint;
  const route = blueprint?.route(id);
  const graded = board.diagrams
    .find((it) => it.id === id)
    ?.steps.find((it) => isSameLink(it, step) && it.text === step.text);
  const hop = route?.hops.find(({ line }) => line === graded?.line);
  const count = route && hop && blueprint?.countOf(route, hop);
  return count !== undefined && count >= 2 ? Math.round(count) : undefined;
}
