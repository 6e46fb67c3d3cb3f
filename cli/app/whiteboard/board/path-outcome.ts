import type { PathOutcome } from "../../../../graders/designs/judge/what-if.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import type { Diagram } from "../../../../graders/designs/edit/read-board.ts";

/** What happens to one request in the current scenario. */
export function outcomeOf(
  { outcome }: Whiteboard,
  diagram: Diagram | undefined,
): PathOutcome | undefined {
  if (diagram?.steps.length === 0) return undefined;
  return outcome?.paths.find(
    ({ request }) => request?.toLowerCase() === diagram?.id.toLowerCase() && request !== null,
  );
}
