import { type ReactElement, useMemo } from "react";
import { type ReportedFinding, type Scenario, whatIf } from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { Icon } from "../../controls/icon.tsx";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { scenarioTrouble, toneOf } from "../viewer/trouble.ts";
import { PlayerButtons, usePlayer } from "./player.tsx";
import { scenarioLooks } from "./scenario-looks.ts";
import { type Heading, WatchFrame } from "./watch-frame.tsx";

const BEFORE_MS = 1800;

interface Props {
  readonly finding: ReportedFinding;
  readonly before: Scenario;
  readonly after: Scenario;
  readonly heading: Heading;
  readonly onFix: () => void;
}

/** Shows the board before and after a failure scenario, with the outcome of each request. */
export function EventView({ finding, before, after, heading, onFix }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  const { board, subject, run, ui } = whiteboard;
  const player = usePlayer(1, BEFORE_MS);
  const scenario = player.at === 0 ? before : after;
  const outcome = useMemo(
    () => run?.calculation && whatIf(run.calculation, scenario),
    [run, scenario],
  );
  // Keep only this scenario's findings, so that other findings do not color the boxes.
  const findings = run?.findings.filter(({ check }) => player.at > 0 && check === finding.check);
  const shown: Whiteboard = {
    ...whiteboard,
    ui: { ...ui, scenario },
    run: run && { ...run, findings: findings ?? [] },
    outcome,
  };
  const requests = board.diagrams.flatMap((diagram) => {
    const label = subject?.task.requests[diagram.id]?.label;
    const trouble = scenarioTrouble(shown, diagram);
    if (diagram.steps.length === 0 || (label ?? trouble) === undefined) return [];
    return { id: diagram.id, label: label ?? "Background job", trouble };
  });
  return (
    <WatchFrame
      canvas={scenarioLooks(shown)}
      narrowFocus={[finding.box]}
      heading={heading}
      actions={
        <>
          <Button variant="primary" onClick={onFix}>
            Fix it
          </Button>
          <PlayerButtons player={player} />
        </>
      }
    >
      <div className="watch-event">
        <div className="watch-moments">
          {[before, after].map((moment, at) => (
            <button
              key={at}
              type="button"
              aria-pressed={at === player.at}
              onClick={() => player.seek(at)}
            >
              {at > 0 && <Icon name="next" />}
              {momentOf(moment)}
            </button>
          ))}
        </div>
        <div role="status">
          <span className="visually-hidden">{momentOf(scenario)}.</span>
          <ul className="watch-requests">
            {requests.map(({ id, label, trouble }) => (
              <li key={id} data-tone={toneOf(trouble) || "good"}>
                {label} <b>{trouble?.text ?? "works"}</b>
              </li>
            ))}
          </ul>
        </div>
      </div>
    </WatchFrame>
  );
}

function momentOf(scenario: Scenario): string {
  const { trafficTimes, lostMachines = [], emptyCache, hotRequest } = scenario;
  if (trafficTimes !== undefined) return "Light traffic";
  if (lostMachines[0] !== undefined) return `${lostMachines[0]} loses a machine`;
  if (scenario.isZoneLost === true) return "A zone fails";
  if (scenario.isRegionLost === true) return "A region fails";
  if (scenario.isProviderSlow === true) return "The provider is slow";
  if (emptyCache !== undefined) return `${emptyCache} restarts empty, at average load`;
  return hotRequest === undefined ? "Peak traffic" : "One key is hot";
}
