import type { ReactElement } from "react";
import type { Calculation } from "../../../../graders/worksheet/design/calculate/calculation.ts";
import type { Scenario } from "../../../../graders/worksheet/design/what-if.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/** The stops of the dial, as multiples of the peak. */
const TIMES = [0.1, 0.2, 0.3, 0.5, 0.7, 1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 7, 10, 15, 20, 30, 50, 100];

/** Below the board: the dial for traffic, and a switch for each event. */
export function EventBar({ calculation }: { readonly calculation: Calculation }): ReactElement {
  const { ui, setUi } = useWhiteboard();
  const { scenario } = ui;
  const { trafficTimes = 1, isZoneLost = false, isProviderSlow = false, emptyCache } = scenario;
  const { isRegionLost = false } = scenario;
  const change = (part: Scenario): void => setUi({ scenario: { ...scenario, ...part } });
  const boxes = calculation.plan.design.boxes.filter(({ kind }) => kind !== "client");
  const box = boxes.find(({ name }) => name === ui.box);
  const name = box?.name ?? "";
  const toggle = (
    label: string,
    isOn: boolean,
    next: Scenario,
    isPossible = true,
  ): ReactElement => (
    <button
      type="button"
      className="event"
      aria-pressed={isOn}
      disabled={!isPossible}
      onClick={() => change(next)}
    >
      {label}
    </button>
  );
  const listToggle = (
    label: string,
    key: "lostMachines" | "deadBoxes",
    isPossible: boolean,
  ): ReactElement => {
    const names = scenario[key] ?? [];
    const isOn = names.includes(name);
    return toggle(
      label,
      isOn,
      { [key]: isOn ? names.filter((it) => it !== name) : [...names, name] },
      isPossible,
    );
  };
  return (
    <div className="event-bar" role="group" aria-label="What if">
      <label className="dial">
        Traffic
        <input
          type="range"
          min={0}
          max={TIMES.length - 1}
          value={TIMES.indexOf(trafficTimes)}
          aria-valuetext={`${trafficTimes} times the peak`}
          onChange={({ target }) => change({ trafficTimes: TIMES[target.valueAsNumber] ?? 1 })}
        />
        <b aria-hidden="true">{trafficTimes}× peak</b>
      </label>
      {toggle("Lose a zone", isZoneLost, { isZoneLost: !isZoneLost })}
      {calculation.loads.lostRegion !== undefined &&
        toggle("Lose a region", isRegionLost, { isRegionLost: !isRegionLost })}
      {calculation.loads.slowProvider !== undefined &&
        toggle("Slow provider", isProviderSlow, { isProviderSlow: !isProviderSlow })}
      <button type="button" className="link" onClick={() => setUi({ scenario: {} })}>
        Reset
      </button>
      <div className="victim">
        <select
          aria-label="Box to break"
          value={name}
          onChange={({ target }) => setUi({ box: target.value })}
        >
          <option value="">Pick a box</option>
          {boxes.map((it) => (
            <option key={it.name}>{it.name}</option>
          ))}
        </select>
        {listToggle(
          "Kill one machine",
          "lostMachines",
          box !== undefined && calculation.sizes.has(box),
        )}
        {listToggle("Kill this box", "deadBoxes", box !== undefined)}
        {toggle(
          "Empty this cache",
          emptyCache === name,
          { emptyCache: emptyCache === name ? undefined : name },
          box !== undefined && calculation.loads.emptyCaches.has(box),
        )}
      </div>
    </div>
  );
}
