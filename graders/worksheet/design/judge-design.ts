import type { Worksheet } from "../document/parse-worksheet.ts";
import { sum } from "../scoring/score.ts";
import type { Subject } from "./calculate/amounts.ts";
import { type Calculation, boxesToSize, calculate, usesOf } from "./calculate/calculation.ts";
import type { Latency } from "./calculate/latency.ts";
import { Plan, type Route } from "./calculate/plan.ts";
import { isPlaced } from "./calculate/regions.ts";
import { bytesIn } from "./calculate/use.ts";
import { checkCost } from "./checks/check-cost.ts";
import { checkCrashes } from "./checks/check-crashes.ts";
import { checkHotKeys } from "./checks/check-hot-keys.ts";
import { checkLatency, latenciesOf } from "./checks/check-latency.ts";
import { checkLoad } from "./checks/check-load.ts";
import { checkMachine } from "./checks/check-machine.ts";
import { checkJobs, checkPaths } from "./checks/check-paths.ts";
import { withPromises } from "./checks/check-promises.ts";
import { checkQuestions } from "./checks/check-questions.ts";
import { checkRaces } from "./checks/check-races.ts";
import { checkRegionLag, checkRegionLoss } from "./checks/check-regions.ts";
import { checkRetries } from "./checks/check-retries.ts";
import { checkShardKeys, checkSizes, isSized } from "./checks/check-sizes.ts";
import type { Check } from "./checks/check.ts";
import { describeSteps } from "./describe-steps.ts";
import type { BoxVerdict, DesignVerdict, PathVerdict } from "./design-verdict.ts";
import { type Box, capacityOf } from "./design.ts";
import { calculateOurs } from "./our-design.ts";
import { readDesign } from "./read/read-design.ts";

/** What is left of a design's points if it misses a gate. With all other points, that is still no pass. */
export const CREDIT_WITHOUT_GATES = 0.3;

/** A person's decisions, by the ID of a check. */
export type Overruled = ReadonlyMap<string, "accept" | "reject">;

/** Computes what a sheet's design does under its task's load and events. Pure. */
export function judgeDesign(
  subject: Subject,
  sheet: Worksheet,
  overruled: Overruled = new Map(),
): DesignVerdict {
  const design = readDesign(subject, sheet);
  const { problems, remarks } = design;
  const plan = new Plan(subject.task, design, subject.amounts);
  const ruled = (checks: readonly Check[]): Check[] =>
    checks.map((check) => withRuling(check, overruled));
  const paths = problems.length > 0 ? [] : [...checkPaths(plan), ...checkJobs(plan)];
  const traced = ruled(paths);
  if (problems.length > 0 || missedGatesOf(traced).length > 0) {
    const working = traced.filter(({ faults }) => faults.length === 0).length;
    return {
      problems,
      remarks,
      isComputed: false,
      checks: traced,
      paths: pathsOf(plan, new Map()),
      boxes: design.boxes.map(identityOf),
      missedGates: problems.length > 0 ? ["reading"] : missedGatesOf(traced),
      credit: (CREDIT_WITHOUT_GATES * working) / (2 * Math.max(1, traced.length)),
    };
  }
  const calculation = calculate(plan);
  const latencies = latenciesOf(calculation);
  const checks = [
    ...ruled(withPromises(plan, paths)),
    ...ruled(eventChecks(calculation, latencies)),
    ...ruled([checkCost(calculation, calculateOurs(subject).costs)]),
    ...ruled(checkQuestions(plan)),
  ];
  const missedGates = missedGatesOf(checks);
  const earned =
    sum(checks.map(({ weight, faults }) => (faults.length === 0 ? weight : 0))) /
    sum(checks.map(({ weight }) => weight));
  return {
    problems,
    remarks,
    isComputed: true,
    checks,
    missedGates,
    paths: pathsOf(plan, latencies),
    ...figuresOf(calculation),
    credit: missedGates.length === 0 ? earned : (CREDIT_WITHOUT_GATES * (1 + earned)) / 2,
  };
}

function eventChecks(calculation: Calculation, latencies: ReadonlyMap<Route, Latency>): Check[] {
  const { plan } = calculation;
  return [
    checkSizes(calculation),
    ...checkLoad(calculation),
    checkLatency(plan, latencies),
    checkMachine(calculation),
    ...checkRegionLoss(calculation),
    ...checkRegionLag(plan),
    ...checkShardKeys(calculation),
    ...checkHotKeys(calculation),
    ...checkRaces(plan),
    ...checkRetries(plan),
    checkCrashes(plan),
  ];
}

function withRuling(check: Check, overruled: Overruled): Check {
  const ruling = overruled.get(check.id);
  if (ruling === undefined) return check;
  const rejection = { text: "rejected by a ruling", isGate: check.weight === 0, line: undefined };
  return { ...check, faults: ruling === "accept" ? [] : [...check.faults, rejection] };
}

function missedGatesOf(checks: readonly Check[]): string[] {
  return checks.filter(({ faults }) => faults.some(({ isGate }) => isGate)).map(({ id }) => id);
}

function pathsOf(plan: Plan, latencies: ReadonlyMap<Route, Latency>): PathVerdict[] {
  return plan.routes.map((route) => {
    const latency = latencies.get(route);
    const byBox = new Map<string, number>();
    for (const { hop, ms } of latency?.waits ?? [])
      byBox.set(hop.to.name, (byBox.get(hop.to.name) ?? 0) + ms);
    const waitsFor = [...byBox]
      .map(([box, ms]) => ({ box, ms: Math.round(ms) }))
      .toSorted((a, b) => b.ms - a.ms);
    return {
      request: route.request ?? null,
      line: route.line,
      steps: describeSteps(plan, route),
      ...(latency !== undefined && { latencyMs: latency.ms, waitsFor }),
    };
  });
}

function identityOf({ name, kind, line, isGuessed, regions }: Box): BoxVerdict {
  return {
    name,
    kind,
    line,
    isKindGuessed: isGuessed,
    ...(regions !== undefined && isPlaced({ kind }) && { regions }),
  };
}

/** kata keeps its own size of a box to itself until the candidate has stated one. */
function figuresOf(
  calculation: Calculation,
): Pick<DesignVerdict, "boxes" | "weakest" | "dollarsPerMonth"> {
  const { plan, loads, costs } = calculation;
  const open = new Set(boxesToSize(calculation).filter((box) => !isSized(box)));
  const uses = usesOf(calculation, loads.peak).filter(({ box }) => !open.has(box));
  const byBox = new Map(uses.map((it) => [it.box, it]));
  const boxes = plan.design.boxes.map((box): BoxVerdict => {
    const { size, use } = byBox.get(box) ?? {};
    const { bytes } = capacityOf(box);
    const { machines, data } = costs.get(box) ?? { machines: 0, data: 0 };
    return {
      ...identityOf(box),
      ...(size !== undefined &&
        use !== undefined && { size: { ...size, isStated: isSized(box) }, use: use.share }),
      ...(size !== undefined &&
        bytes !== undefined && { fullness: bytesIn(plan, box) / bytes / size.shards }),
      ...(!open.has(box) && { dollars: Math.round(machines + data) }),
    };
  });
  // What kata has sized can be sized again, so it gives way only if nothing else is stated.
  const weakest = uses.find(({ box }) => isSized(box));
  if (open.size > 0 || weakest === undefined) return { boxes };
  return {
    boxes,
    weakest: { box: weakest.box.name, atPeakTimes: 1 / Math.max(1e-6, weakest.use.share) },
    dollarsPerMonth: sum(boxes.map(({ dollars = 0 }) => dollars)),
  };
}
