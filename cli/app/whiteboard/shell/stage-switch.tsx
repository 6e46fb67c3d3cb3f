import { type ReactElement, use } from "react";
import { RoundContext } from "../interview/use-round.ts";
import type { BoardTab } from "../state/ui-state.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

type Labels = readonly (readonly [BoardTab, string])[];

const IN_PRACTICE: Labels = [
  ["scope", "Scope"],
  ["draw", "Draw"],
  ["trace", "Trace"],
  ["review", "Review"],
  ["defend", "Defend"],
];
const WITH_KATA: Labels = [...IN_PRACTICE.slice(0, 3), ["review", "Challenge"]];
/** The stages when a friend interviews. The friend covers Scope and Defend, and Review only asks questions. */
const WITH_A_FRIEND: Labels = [
  ["draw", "Draw"],
  ["trace", "Trace"],
  ["review", "Questions"],
];

/** The stage tabs, in their usual order. Outside a mock interview, any stage can be opened at any time. */
export function StageSwitch(): ReactElement {
  const { ui } = useWhiteboard();
  const dispatch = useDispatch();
  const { live, lockedStages = [] } = use(RoundContext) ?? {};
  const inRound = live === undefined ? WITH_A_FRIEND : WITH_KATA;
  return (
    <nav className="stage-switch floats" aria-label="Tabs">
      {(ui.isRunLocked ? inRound : IN_PRACTICE).map(([stage, label]) => (
        <button
          key={stage}
          type="button"
          disabled={lockedStages.includes(stage)}
          aria-current={ui.view === "board" && ui.stage === stage ? "step" : undefined}
          onClick={() => dispatch.showStage(stage)}
        >
          {label}
        </button>
      ))}
    </nav>
  );
}
