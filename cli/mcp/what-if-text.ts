import { z } from "zod";
import { sheetSubject } from "../../graders/worksheets/index.ts";
import {
  type BoxOutcome,
  calculateSheet,
  checkMachine,
  duration,
  messageOf,
  type Overrides,
  parseWorksheet,
  type PathOutcome,
  percent,
  blueprintFor,
  type Scenario,
  statementOf,
  type System,
  whatIf,
  findingsOf,
  judgeDesign,
  stakeAtBox,
  stakeOfDelay,
} from "../../graders/designs/index.ts";
import { refusal } from "../../graders/rounds/index.ts";
import { STAKE_TEXTS } from "../ui/worksheet/stake-text.ts";
import { matchName } from "./match-name.ts";
import { bulletList, paragraphs } from "./tool.ts";

const BoxNames = z.array(z.string().max(100)).max(20).exactOptional();

export const WhatIf = z.strictObject({
  trafficTimes: z.number().min(0.01).max(10_000).exactOptional().describe("A multiple of the peak"),
  lostMachines: BoxNames.describe("Boxes that each lose one machine"),
  deadBoxes: BoxNames.describe("Boxes that are down altogether"),
  emptyCache: z
    .string()
    .max(100)
    .exactOptional()
    .describe("A cache or CDN that has just restarted. This strikes at average load"),
  isZoneLost: z.boolean().exactOptional(),
  isRegionLost: z.boolean().exactOptional(),
  isProviderSlow: z.boolean().exactOptional(),
});

interface WhatIfText {
  readonly text: string;
  readonly showsFault: boolean;
  /** Explains what the failures mean for the grade. Not shown during a mock interview. */
  readonly stakes: () => string;
}

/** What a design does in a scenario, and whether that shows a fault. @throws KataError `tool-refused` */
export function whatIfText(
  system: System,
  text: string,
  asked: Scenario,
  changed: Overrides = {},
): WhatIfText {
  const sheet = parseWorksheet(text);
  const subject = sheetSubject(system, sheet, changed);
  const blueprint = subject && blueprintFor(subject, sheet);
  const traced = blueprint?.routes.map(({ steps }) => steps.length > 0) ?? [];
  if (blueprint === undefined || !traced.includes(true))
    throw refusal(
      "no request is traced, so there is no load to compute",
      "Have the candidate walk through a request first.",
    );
  const scenario = withKnownBoxes(
    asked,
    blueprint.design.boxes.map(({ name }) => name),
  );
  const { lostMachines = [], deadBoxes = [], trafficTimes = 1 } = scenario;
  const calculation = calculateSheet(subject, sheet);
  const { boxes, paths } = whatIf(calculation, scenario);
  // Also checks for data loss: the load may fit on the remaining machines even though the lost one had the only
  // copy.
  const losses = checkMachine(calculation).faults.filter(({ box = "" }) =>
    lostMachines.includes(box),
  );
  const fails =
    boxes.some(({ overload }) => overload !== undefined) ||
    paths.some(
      ({ stoppedBy, latency }) =>
        stoppedBy !== undefined || (latency !== undefined && latency.ms > latency.limitMs),
    );
  // No design has to survive more than the peak, or the loss of a whole box.
  const mustSurvive = trafficTimes <= 1 && deadBoxes.length === 0;
  const base = scenario.emptyCache === undefined ? "peak" : "average load";
  return {
    text: paragraphs(
      bulletList(`Use of each box, at ${trafficTimes} times the ${base}:`, boxes.flatMap(boxText)),
      bulletList("Requests:", paths.filter((_, at) => traced[at]).map(pathText)),
      bulletList("Whatever the load:", losses.map(statementOf)),
    ),
    showsFault: losses.length > 0 || (fails && mustSurvive),
    stakes() {
      const verdict = judgeDesign(subject, sheet, { skipsIncidents: true });
      const findings = findingsOf(verdict, calculation);
      const ofBoxes = boxes
        .filter(({ isDown, overload }) => isDown || overload !== undefined)
        .map(
          ({ name, isDown }) =>
            `${name} is ${isDown ? "down" : "overloaded"}. ${STAKE_TEXTS[stakeAtBox(findings, scenario, name)]}`,
        );
      const ofDelays = paths
        .filter(({ latency }) => latency !== undefined && latency.ms > latency.limitMs)
        .map(
          ({ request }) =>
            `${request} is too slow. ${STAKE_TEXTS[stakeOfDelay(findings, request ?? "")]}`,
        );
      return bulletList("What that means for the grade:", [...ofBoxes, ...ofDelays]) || "";
    },
  };
}

function boxText({ name, isDown, use, overload }: BoxOutcome): string[] {
  if (isDown) return [`${name}: down`];
  if (use === undefined) return [];
  if (overload !== undefined) return [messageOf(overload).what];
  return [
    `${name}: ${percent(use)}${use > 1 ? ", so it falls behind until the failure is over" : ""}`,
  ];
}

function pathText({ request, stoppedBy, degradedBy, overloadedBy, latency }: PathOutcome): string {
  const facts = [
    stoppedBy && `fails without ${stoppedBy}`,
    degradedBy && `is answered, but its work at ${degradedBy} is not done`,
    overloadedBy && `queues up at ${overloadedBy}`,
    latency &&
      `takes ${overloadedBy === undefined ? "" : "at least "}${duration(latency.ms)} (limit ${duration(latency.limitMs)})`,
  ];
  return `${request ?? "a background job"}: ${facts.filter(Boolean).join("; ") || "runs"}`;
}

function withKnownBoxes(scenario: Scenario, names: readonly string[]): Scenario {
  const known = (name: string): string => {
    const match = matchName(name, names);
    if (names.includes(match)) return match;
    throw refusal(`there is no box "${name}"`, `Use one of: ${names.join(", ")}.`);
  };
  const { lostMachines, deadBoxes, emptyCache } = scenario;
  return {
    ...scenario,
    ...(lostMachines && { lostMachines: lostMachines.map(known) }),
    ...(deadBoxes && { deadBoxes: deadBoxes.map(known) }),
    ...(emptyCache !== undefined && { emptyCache: known(emptyCache) }),
  };
}
