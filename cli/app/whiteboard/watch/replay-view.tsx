import { type Replay, statementOf } from "../../../../graders/designs/index.ts";
import { EXAMPLE_NOTE } from "../../../ui/worksheet/run-words.ts";
import type { EvidenceContext, EvidenceView } from "./evidence-view.ts";
import type { Player, Timeline } from "./player.tsx";
import { ReplayLanes } from "./replay-lanes.tsx";
import { replayLooks } from "./replay-looks.ts";
import { blockingStep } from "./replay-tape.ts";
import { inOwnNames, outcomeName } from "./replay-words.ts";

const STEP_MS = 1500;

export function replayTimeline({ steps }: Replay): Timeline {
  return { last: steps.length - 1, restsAt: steps.length - 1, tickMs: STEP_MS };
}

/** Shows the replay of a race, a retry or a crash, which either breaks the design or is blocked. */
export function replayView(
  { whiteboard, calculation, finding }: EvidenceContext,
  run: Replay,
  player: Player,
): EvidenceView {
  const replay = inOwnNames(run, calculation.blueprint);
  const { at, last } = player;
  const blocking = blockingStep(replay);
  const told = (at < last ? replay.steps[at] : blocking) ?? replay.end;
  const assumedLines = finding?.assumes?.steps.map(({ line }) => line) ?? [];
  return {
    ...replayLooks(whiteboard, replay, at),
    tone: at < last ? undefined : blocking ? "good" : "bad",
    title: at < last ? `Step ${at + 1} of ${last + 1}` : outcomeName(replay, finding),
    sentence: statementOf(told),
    body: (
      <>
        <ReplayLanes replay={replay} player={player} assumedLines={assumedLines} />
        <small className="replay-note">This is {EXAMPLE_NOTE}.</small>
      </>
    ),
  };
}
