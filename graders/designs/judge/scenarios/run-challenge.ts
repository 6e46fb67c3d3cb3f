import type { Blueprint } from "../../calculate/blueprint.ts";
import { compilePlan, distinctPoints, requestsOf } from "../../execute/compile/compile-plan.ts";
import type { Plan } from "../../execute/compile/program.ts";
import { presentRun } from "../../execute/explain/present-run.ts";
import {
  runScenarios,
  type SearchResult,
  type Trace,
} from "../../execute/scenarios/run-scenarios.ts";
import { type Schedule, scheduleOf } from "../../execute/scenarios/schedule.ts";
import type { OpenPoint, ScenarioResult } from "../../model/open-point.ts";
import type { Challenge } from "../../problem/challenge.ts";
import type { ScenarioSetup } from "../../problem/scenario.ts";
import { sum } from "../../quantity/score.ts";
import { memoized } from "../../text/memoized.ts";
import { doubtsAbout } from "./doubts.ts";

/** A challenge's result, with the runs behind it. */
export interface ChallengeRun {
  readonly result: ScenarioResult;
  /** The runs that show its failure, the simplest first. */
  readonly failures: readonly Trace[];
  readonly searched: SearchResult["searched"];
}

/** Remembers the last searches, since one grade judges the same statements many times, and most edits change none. */
const search = memoized((key): SearchResult => {
  const [plan, schedules, setup] = JSON.parse(key) as [Plan, Schedule[], ScenarioSetup];
  return runScenarios(plan, schedules, setup);
}, 8);

/** Executes a challenge's scenarios. Undefined if it has none, or if one of their requests is not drawn or not read whole. */
export function runChallenge(
  blueprint: Blueprint,
  { id: challenge, scenarios }: Challenge,
): ChallengeRun | undefined {
  const { scenarioSetup: setup } = blueprint.task;
  if (scenarios === undefined || setup === undefined || blueprint.design.problems.length > 0)
    return undefined;
  const routes = requestsOf(scenarios).map((it) => blueprint.route(it));
  if (routes.some((it) => it === undefined || it.steps.length === 0 || it.openLine !== undefined))
    return undefined;
  const compilation = compilePlan(blueprint, scenarios);
  const { plan, points, doubts, jobsLeftOut, statedLines } = compilation;
  const common = { challenge, statedLines };
  const open = (all: readonly OpenPoint[]): ChallengeRun => ({
    result: {
      ...common,
      state: "open",
      points: distinctPoints(all).toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0)),
    },
    failures: [],
    searched: [],
  });
  if (points.length > 0)
    return open([
      ...points,
      ...doubts.flatMap(({ point, prevents }) => (prevents === "anything" ? point : [])),
    ]);

  const schedules = scenarios
    .filter(({ onlyWith }) => onlyWith === undefined || plan.inputs.includes(onlyWith))
    .map((it) => scheduleOf(it, setup, plan, (formula) => blueprint.value(formula)));
  const found = search(JSON.stringify([plan, schedules, setup]));
  const { searched } = found;
  const doubted: OpenPoint[] = [];
  for (const trace of found.failures) {
    const run = presentRun(trace, { challenge, setup, startChoices: () => [] });
    const own = doubtsAbout(trace, run, compilation);
    doubted.push(...own);
    if (own.length > 0) continue;
    const { story, expected, got = "", steps, wrong } = run;
    const line = steps[wrong?.index ?? -1]?.at?.line ?? routes[0]?.line;
    const others = found.failures.filter(
      (it) => it !== trace && it.machine === trace.machine && it.broken === trace.broken,
    );
    const result = { ...common, state: "failed", failure: { story, expected, got }, line } as const;
    return { result, failures: [trace, ...others], searched };
  }
  if (doubted.length + found.points.length > 0) return open([...doubted, ...found.points]);
  const interleavings = sum(searched.map(({ exploration }) => exploration.count));
  return {
    result: { ...common, state: "passed", scenarios: schedules.length, interleavings, jobsLeftOut },
    failures: [],
    searched,
  };
}
