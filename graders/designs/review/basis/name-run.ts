import type { Replay } from "../../replay/replay.ts";
import type { TriedRun } from "../challenges/basis-messages.ts";

/** The actions that start the trouble in a run, other than a race. The first that a run has names it. */
const EVENTS = new Map<string, Extract<TriedRun, { box: string }>["event"]>([
  ["replay-crashes", "crash"],
  ["replay-crashes-unanswered", "crash"],
  ["replay-resends", "retry"],
  ["replay-redelivers", "redelivery"],
  ["replay-runs-again", "rerun"],
]);

/** What a blocked run puts a design through. Undefined if it has neither a fault nor a race. */
export function nameRun({ steps, end }: Replay): TriedRun | undefined {
  for (const { rule, box } of steps) {
    const event = EVENTS.get(rule);
    if (event !== undefined) return { event, box };
  }
  if (end.rule !== "replay-write-kept") return undefined;
  const picksId = steps.some(({ rule }) => rule === "replay-picks-id");
  return { event: picksId ? "sameId" : "race", data: end.params.data };
}
