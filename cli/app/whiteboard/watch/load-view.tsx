import type { ReactElement } from "react";
import {
  amountText,
  type Box,
  type BoxUse,
  capacityOf,
  formatQuantity,
  holdingsOf,
  inOwnWords,
  loadSources,
  ownNameOf,
  percent,
  playScenario,
  type Scenario,
  statementOf,
  sum,
} from "../../../../graders/designs/index.ts";
import { shownVerdict, sizeText } from "../board/box-look.ts";
import { Bars } from "./bars.tsx";
import { BoxSizing } from "./box-sizing.tsx";
import type { EvidenceContext, EvidenceView } from "./evidence-view.ts";
import { labelOf } from "./path-view.tsx";
import { looksIn } from "./scenario-looks.ts";

/** The load by request on the selected box, or else on the finding's box, or else on the busiest box of these requests. */
export function loadView(
  context: EvidenceContext,
  scenario: Scenario,
  requests?: readonly string[],
): EvidenceView {
  const {
    whiteboard: { ui, run },
    calculation,
    finding,
  } = context;
  const { blueprint } = calculation;
  const { uses } = playScenario(calculation, scenario);
  const hops = requests?.flatMap((id) => blueprint.route(id)?.hops ?? []) ?? blueprint.hops;
  const busiest = uses.find((it) => hops.some(({ to }) => to === it.box));
  const name = ui.box ?? finding?.box ?? busiest?.box.name;
  const box = blueprint.design.boxes.find((it) => it.name === name);
  const looks = looksIn(context, scenario, name);
  if (box === undefined)
    return {
      ...looks,
      title: "No load yet",
      sentence: "Trace a request to see its load.",
      body: null,
    };

  const verdict = shownVerdict(run?.report.design, box.name);
  const state = verdict?.use === undefined ? undefined : uses.find((it) => it.box === box);
  const { share = 0, isOnOneShard = false } = state?.use ?? {};
  const { fullness = 0 } = verdict ?? {};
  const own = finding?.box === box.name ? finding : undefined;
  // A gauge shows the higher of load and storage, and the tray must agree with the gauge.
  const isAboutStorage = state !== undefined && fullness > share && share <= 1;
  const subject = isOnOneShard ? `The busiest shard of ${name}` : name;
  let figure = state
    ? `${subject} is at ${percent(share)} of its capacity.`
    : `The load on ${name}.`;
  if (isAboutStorage) figure = `${name} is ${percent(fullness)} full.`;
  if (own && share <= 1) figure = statementOf(inOwnWords(blueprint, own));
  const { story = "" } =
    blueprint.task.hotKeys.find((it) => it.request === scenario.hotRequest) ?? {};
  const isWithin = state !== undefined && finding === undefined && Math.max(share, fullness) <= 1;
  return {
    ...looks,
    tone: own && !own.isQuestion ? "bad" : share > 1 ? "warn" : isWithin ? "good" : undefined,
    title: own?.check === "machine" ? "Single point of failure" : nameOf(scenario, share > 1),
    sentence: `${story} ${figure}`,
    body:
      isAboutStorage && own?.check !== "machine"
        ? storageBars(context, box, fullness)
        : loadBars(context, box, state ? scenario : {}, state),
  };
}

function loadBars(
  { calculation }: EvidenceContext,
  box: Box,
  scenario: Scenario,
  state: BoxUse | undefined,
): ReactElement {
  const sources = loadSources(calculation, box, scenario);
  const [largest] = sources;
  if (largest === undefined) return <p>No request puts load on {box.name}.</p>;
  const bars = sources.map(({ route, share, amount }) => ({
    label: labelOf(route),
    share: share * (state?.use.share ?? 1),
    amount,
  }));
  const terms = sources.filter(({ route }) => route === largest.route).map((it) => it.arithmetic());
  const format = (amount: number, share: number): string =>
    amountText(amount, largest.resource) + (state ? ` · ${percent(share)}` : "");
  return (
    <Bars bars={bars} format={format} limit={state && `Capacity of ${sizeText(box, state.size)}`}>
      {terms.length <= 2 && `${labelOf(largest.route)}: ${terms.join(", plus ")}. `}
      {machineLimit(box, largest.resource)} <BoxSizing key={box.name} box={box} />
    </Bars>
  );
}

function storageBars(
  { calculation: { blueprint } }: EvidenceContext,
  box: Box,
  fullness: number,
): ReactElement {
  const holdings = holdingsOf(blueprint, box);
  const roomBytes = sum(holdings.map(({ bytes }) => bytes)) / fullness;
  const bars = holdings.map(({ data, bytes }) => ({
    label: ownNameOf(blueprint, data, { box: box.name }) ?? data,
    share: bytes / roomBytes,
    amount: bytes,
  }));
  return (
    <Bars bars={bars} format={bytesText} limit={`Room for ${bytesText(roomBytes)}`}>
      One shard holds {bytesText(capacityOf(box).bytes ?? 0)}.{" "}
      <BoxSizing key={box.name} box={box} />
    </Bars>
  );
}

function bytesText(bytes: number): string {
  return formatQuantity(bytes, "bytes");
}

function machineLimit(box: Box, resource: BoxUse["use"]["resource"]): string {
  const { reads, writes, bytesPerSecond, connections, waitingCalls } = capacityOf(box);
  const limit = {
    requests: reads,
    bytes: bytesPerSecond,
    connections,
    waitingCalls,
    workMachines: undefined,
  }[resource];
  if (limit === undefined) return "";
  return resource === "requests" && writes !== undefined
    ? `One machine handles ${formatQuantity(limit, "count")} reads/s or ${formatQuantity(writes, "count")} writes/s.`
    : `One machine handles ${amountText(limit, resource)}.`;
}

function nameOf(scenario: Scenario, isOverloaded: boolean): string {
  if (scenario.lostMachines !== undefined) return "Machine failure";
  if (scenario.isZoneLost === true) return "Zone outage";
  if (scenario.isRegionLost === true) return "Region outage";
  if (scenario.isProviderSlow === true) return "Slow provider";
  if (scenario.emptyCache !== undefined) return `Cold cache (${scenario.emptyCache})`;
  if (scenario.hotRequest !== undefined) return "Hot key";
  return isOverloaded ? "Bottleneck at the peak" : "Peak load";
}
