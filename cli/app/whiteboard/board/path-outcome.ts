import type { Diagram, PathOutcome } from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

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
