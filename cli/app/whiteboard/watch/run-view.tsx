import type { Run } from "../../../../graders/designs/index.ts";
import { interleavingsText, runHeadline } from "../../../ui/worksheet/run-words.ts";
import type { RunPage } from "./choose-evidence.ts";
import type { EvidenceContext, EvidenceView } from "./evidence-view.ts";
import type { Player, Timeline } from "./player.tsx";
import { runLooks } from "./run-looks.ts";
import { RunTable } from "./run-table.tsx";

/** A run rests at its first wrong step, or else at the step that refuses a caller. It is not played. */
export function runTimeline({ steps, wrong }: Run): Timeline {
  const last = steps.length - 1;
  const refusal = steps.findIndex(({ told }) => told?.isSuccess === false);
  return { last, restsAt: wrong?.index ?? (refusal === -1 ? last : refusal) };
}

/** Shows a run of the user's statements, which either fails its scenario or passes. */
export function runView(
  { whiteboard, finding }: EvidenceContext,
  { id, run, isRerun }: RunPage,
  player: Player,
): EvidenceView {
  const isOnCard = finding?.rule === "scenario-fails" && finding.params.story === run.story;
  return {
    ...runLooks(whiteboard, run, player.at),
    tone: run.wrong ? "bad" : "good",
    title: isRerun ? `The same order now passes. ${runHeadline(run)}` : runHeadline(run),
    sentence: isOnCard ? "" : run.story,
    aside: interleavingsText(run),
    body: <RunTable key={id} run={run} player={player} />,
  };
}
