import {
  type BoxVerdict,
  type ReportedFinding,
  type Outcome,
  percent,
  type Scenario,
  stakeAtBox,
} from "../../../../graders/designs/index.ts";

/** How full a box is drawn, and the one figure that it shows. */
export type Gauge = {
  /** 1 is all that it can do or hold. */
  readonly share: number;
  /** Only `over` is red, and it prevents a pass. The two in between are amber. */
  readonly level: "calm" | "busy" | "strained" | "over";
  readonly text: string;
  /** Whether the text is a bare percentage of load, which a screen reader then says. */
  readonly isLoad?: boolean;
};

const KEY_FAULTS: Readonly<Record<string, string>> = {
  hotKey: "hot key",
  shardKeys: "uneven shards",
};

/**
 * The limit that a box is nearest to: what it can do, or what it can hold. Where a finding has another figure,
 * the text says what this one is about.
 * @param faults the findings at this box
 */
export function gaugeAt(
  { name, use, overload, keyOverload }: Outcome["boxes"][number],
  verdict: BoxVerdict | undefined,
  faults: readonly ReportedFinding[],
  scenario: Scenario,
): Gauge | undefined {
  const size = verdict?.size;
  const fullness = scenario.emptyCache === name ? 0 : (verdict?.fullness ?? 0);
  if (use === undefined || (size ?? overload) === undefined) return undefined;
  const share = Math.max(use, fullness);
  const figure = fullness > use ? `${percent(share)} full` : percent(share);
  const plain = { share, text: figure, isLoad: use >= fullness };
  // No event adds data, so a box that is only full is judged as at an ordinary peak.
  const stake = stakeAtBox(faults, overload ? scenario : {}, name);
  if (share > 1 && stake === "pass") {
    // The finding has the key's own figures, which the load of its shard would seem to contradict.
    const isKeyHot = scenario.hotRequest !== undefined && keyOverload !== undefined;
    return isKeyHot ? { share, level: "over", text: "hot key" } : { ...plain, level: "over" };
  }
  // The average over all shards would look calm, although one of them is overloaded.
  const [keyFault] = faults.flatMap(({ check, isGate, isQuestion }) =>
    isGate && isQuestion !== true ? (KEY_FAULTS[check] ?? []) : [],
  );
  if (keyFault !== undefined || keyOverload !== undefined)
    return { share, level: keyFault ? "over" : "strained", text: keyFault ?? "hot key" };
  // A cache that is too small has no finding, since it only misses more often.
  if (use > 1 || (share > 1 && stake === "points")) return { ...plain, level: "strained" };
  if (!faults.some(({ rule }) => rule.startsWith("overloaded-")))
    return { ...plain, level: "calm" };
  const isExperiment = Object.values(scenario).some((event) => [event].flat().some(Boolean));
  const when = isExperiment ? "now" : "at peak";
  return { share, level: "busy", text: fullness > use ? figure : `${figure} ${when}` };
}
