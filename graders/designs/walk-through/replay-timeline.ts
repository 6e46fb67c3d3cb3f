import { findReplay } from "../replay/find-replay.ts";
import type { ReportedFinding } from "../review/advice/findings.ts";
import { statementOf } from "../review/wording/word.ts";
import type { Judged } from "./judge-draft.ts";
import type { Timeline } from "./timeline.ts";

/** The run of a design's own steps that shows one of these findings, if there is such a run. */
export function replayTimeline(
  { calculation: { blueprint } }: Judged,
  findings: readonly ReportedFinding[],
): Timeline | undefined {
  for (const finding of findings) {
    const replay = findReplay(blueprint, finding);
    if (replay === undefined) continue;
    return {
      // Each sentence has its own subject, so a title is needed only to tell lanes apart.
      actors: replay.lanes.length === 1 ? [""] : replay.lanes.map((title) => `${title} ·`),
      columns: replay.stored.map(({ box, data, start }) => ({ name: data || box, value: start })),
      given: [],
      steps: replay.steps.map((step) => ({
        actor: step.lane,
        text: statementOf(step),
        hasStopped: false,
        place: step.line,
        values: step.values,
      })),
      harm: statementOf(replay.end),
    };
  }
  return undefined;
}
