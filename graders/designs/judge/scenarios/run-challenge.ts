import type { Blueprint } from "../../calculate/blueprint.ts";
import {
  type Compilation,
  compilePlan,
  distinctPoints,
  requestsOf,
} from "../../execute/compile/compile-plan.ts";
import type { Plan } from "../../execute/compile/program.ts";
import { presentRun } from "../../execute/explain/present-run.ts";
import {
  runScenarios,
  type SearchResult,
  type Trace,
} from "../../execute/scenarios/run-scenarios.ts";
import { type Schedule, scheduleOf } from "../../execute/scenarios/schedule.ts";
import type { OpenPoint, ScenarioResult } from "../../model/open-point.ts";
import type { Run } from "../../model/run.ts";
import type { Challenge } from "../../problem/challenge.ts";
import type { ScenarioSetup } from "../../problem/scenario.ts";
import { sum } from "../../quantity/score.ts";
import { memoized } from "../../text/memoized.ts";

/** A challenge's result, with the runs behind it. */
export interface ChallengeRun {
  readonly result: ScenarioResult;
  /** The failures that nothing which kata left out could have prevented. */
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
  const judged = found.failures.map((trace) => {
    const run = presentRun(trace, { challenge, setup, startChoices: () => [] });
    return { trace, run, doubts: doubtsAbout(trace, run, compilation) };
  });
  const certain = judged.filter((it) => it.doubts.length === 0);
  const [first] = certain;
  if (first !== undefined) {
    const { story, expected, got = "", steps, wrong } = first.run;
    const line = steps[wrong?.index ?? -1]?.at?.line ?? routes[0]?.line;
    return {
      result: { ...common, state: "failed", failure: { story, expected, got }, line },
      failures: certain.map(({ trace }) => trace),
      searched,
    };
  }
  if (judged.length + found.points.length > 0)
    return open([...judged.flatMap((it) => it.doubts), ...found.points]);
  const interleavings = sum(searched.map(({ exploration }) => exploration.count));
  return {
    result: { ...common, state: "passed", scenarios: schedules.length, interleavings, jobsLeftOut },
    failures: [],
    searched,
  };
}

/** What kata has not run or was not told, and might have prevented a failure. */
function doubtsAbout(
  { broken, events, machine }: Trace,
  run: Run,
  { doubts, plan }: Compilation,
): OpenPoint[] {
  const { calls } = machine.schedule;
  const kind =
    broken?.count === "lostPayments"
      ? "lost payment"
      : broken !== undefined && "atLeast" in broken
        ? "refusal"
        : undefined;
  const requests = [...new Set(events.flatMap(({ process }) => process?.call ?? []))].map(
    (at) => calls[at]?.call,
  );
  // Only a job that an earlier call gave work to can prevent the last call's refusal.
  const earlier =
    kind === "refusal" && events.some(({ result }) => result.kind === "clock")
      ? requests.slice(0, -1)
      : [];
  const relevant = doubts.filter(({ prevents, after }) => {
    if (prevents !== "anything" && prevents !== kind) return false;
    const before = prevents === "refusal" ? earlier : requests;
    return before.length > 0 && (after.length === 0 || after.some((it) => before.includes(it)));
  });
  return [
    ...relevant.map(({ point }) => point),
    ...(kind === "refusal" ? unstatedStart(run, plan) : []),
  ];
}

/** Asks for a starting value that kata took to be NULL, if that refused the very first call. */
function unstatedStart({ steps, stored, wrong, start: state }: Run, plan: Plan): OpenPoint[] {
  const step = steps[wrong?.index ?? -1];
  if (step === undefined || steps.slice(0, wrong?.index).some(({ told }) => told !== undefined))
    return [];
  return stored.flatMap(({ table, columns, start = [] }) => {
    const unknown = step.code
      .flat()
      .filter((it) => it.kind === "comparison" && it.result === "unknown");
    const isCompared = (column: string): boolean =>
      unknown.some(({ text }) => text.split(/\W+/).includes(column));
    const asked = columns.filter(
      (column, at) => start[at]?.value === "NULL" && !start[at].isStated && isCompared(column),
    );
    const hasRow = plan.startRows.some((it) => it.table === table);
    return (hasRow ? asked : []).map((column): OpenPoint => ({
      rule: "ask-start-value",
      params: { table, column, state },
      line: step.at?.line,
      answers: ["NULL", "now() - interval '1 day'"],
    }));
  });
}
