import {
  type Calculation,
  type ReportedFinding,
  findReplay,
  type Replay,
  type Scenario,
  scenarioBehind,
  whatIf,
} from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import { inOwnNames } from "./replay-words.ts";

/** The animation that demonstrates a finding. */
export type FindingAnimation =
  | { readonly kind: "replay"; readonly replay: Replay }
  | { readonly kind: "incident"; readonly id: string }
  | { readonly kind: "event"; readonly before: Scenario; readonly after: Scenario };

const INCIDENT = "incident.";
const EVENT_CHECKS = new Set("peak machine zone region coldCache slowProvider hotKey".split(" "));
/** The box's utilization in the "before" state of a peak-load overload. */
const QUIET_USE = 0.5;

const known = new WeakMap<ReportedFinding, FindingAnimation | undefined>();

/** The animation for a finding, if it has any. The result is cached, and no incident is simulated. */
export function animationOf(
  { run, outcome }: Whiteboard,
  finding: ReportedFinding,
): FindingAnimation | undefined {
  const { calculation } = run ?? {};
  if (calculation === undefined) return undefined;
  if (!known.has(finding)) known.set(finding, search(calculation, finding, outcome !== undefined));
  return known.get(finding);
}

/** The ID of the task's incident that a finding is about. */
export function incidentOf({ check }: ReportedFinding): string | undefined {
  return check.startsWith(INCIDENT) ? check.slice(INCIDENT.length) : undefined;
}

function search(
  calculation: Calculation,
  finding: ReportedFinding,
  hasLoad: boolean,
): FindingAnimation | undefined {
  const id = incidentOf(finding);
  if (id !== undefined) return { kind: "incident", id };
  const { blueprint } = calculation;
  const replay = findReplay(blueprint, finding);
  if (replay !== undefined) return { kind: "replay", replay: inOwnNames(replay, blueprint) };
  return hasLoad && EVENT_CHECKS.has(finding.check) ? eventOf(calculation, finding) : undefined;
}

/** The before and after scenarios for a finding. Undefined if its box does not visibly fail, as with a full disk. */
function eventOf(calculation: Calculation, finding: ReportedFinding): FindingAnimation | undefined {
  const { box, check } = finding;
  const after = scenarioBehind(finding, calculation);
  const { boxes, paths } = whatIf(calculation, after);
  const own = boxes.find(({ name }) => name === box);
  if (own === undefined) return undefined;
  const { use = 0, isDown, keyOverload } = own;
  const isMissed = paths.some(({ stoppedBy, degradedBy }) => [stoppedBy, degradedBy].includes(box));
  if (use <= 1 && !isDown && keyOverload === undefined && !isMissed) return undefined;
  const before = check === "peak" ? { trafficTimes: QUIET_USE / Math.max(1, use) } : {};
  return { kind: "event", before, after };
}
