import type { Calculation } from "../../calculate/calculation.ts";
import { timeoutSecondsOf } from "../../calculate/timeouts.ts";
import { isAwaited, stepNameOf } from "../../model/design.ts";
import { hasFallback } from "../../incidents/optional-step.ts";
import { earlyRelays } from "../../execute/replay/early-relays.ts";
import type { Challenge } from "../../problem/challenge.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { assignFinding } from "../../judge/challenges/assign-finding.ts";
import type { TriedRun } from "../../judge/challenges/basis-messages.ts";
import { ownsFailure } from "./calculated-scenarios.ts";
import { restartedTtl } from "./restarted-ttl.ts";
import { unenforcedKey } from "./unenforced-key.ts";

type MainEvent = "race" | "crash";

/** The checked runs that count for each event. Work is delivered or picked up twice when its worker has crashed. */
const RUNS_OF: Readonly<Record<MainEvent, readonly TriedRun["event"][]>> = {
  race: ["race", "sameId"],
  crash: ["crash", "redelivery", "rerun"],
};

/**
 * Why the tests that a design has passed do not prove a challenge. Undefined if they do.
 * @param trial the result of `searchTrials` for this challenge
 */
export function untestedPart(
  challenge: Challenge,
  calculation: Calculation,
  trial: Diagnostic | undefined,
): Diagnostic | undefined {
  const event = mainEventOf(challenge);
  if (event !== undefined && !testsEvent(trial, event))
    return event === "race" ? { rule: "untested-race" } : { rule: "untested-crash" };
  return (
    untestedOrder(challenge, calculation) ??
    lateFallback(challenge, calculation) ??
    unenforcedKey(challenge, calculation) ??
    restartedTtl(calculation.blueprint, trial)
  );
}

/** The event that a challenge is about, if no calculation of loads can test it. */
function mainEventOf({ skill, covers }: Challenge): MainEvent | undefined {
  if (skill === "races") return "race";
  return covers[0]?.findings[0] === "crash" ? "crash" : undefined;
}

/** Whether a trial says something about an event. A client's retry or a load does not. */
function testsEvent(trial: Diagnostic | undefined, event: MainEvent): boolean {
  if (trial?.rule !== "tried-replays") return trial !== undefined;
  return trial.params.runs.some((run) => RUNS_OF[event].includes(run.event));
}

/** A required order of steps that the challenge covers, and that holds only if a change stream is filtered. */
function untestedOrder({ id }: Challenge, calculation: Calculation): Diagnostic | undefined {
  for (const { relay, first, next } of earlyRelays(calculation.blueprint)) {
    const params = { first: stepNameOf(first), next: stepNameOf(next) };
    const failure = { rule: "wrong-order", params: { ...params, reason: "" } } as const;
    if (assignFinding(calculation, "", { ...failure, line: next.line })?.challenge.id === id)
      return { rule: "untested-order", params: { ...params, box: relay.from.name } };
  }
  return undefined;
}

/**
 * A fallback that starts only after its request's latency limit, in a stall that the challenge covers. The incident
 * counts such a request as served, since its users wait longer than the limit.
 */
function lateFallback(challenge: Challenge, calculation: Calculation): Diagnostic | undefined {
  const { blueprint } = calculation;
  for (const [id, incident] of Object.entries(blueprint.task.incidents ?? {})) {
    const check = { id: `incident.${id}`, label: incident.title };
    if (incident.event !== "stall" || !ownsFailure(challenge, calculation, check)) continue;
    for (const { task, steps } of incident.protects?.flatMap((it) => blueprint.route(it) ?? []) ??
      []) {
      if (task?.maxLatency === undefined) continue;
      const limit = blueprint.value(task.maxLatency);
      for (const step of steps.filter((it) => it.name === incident.data && isAwaited(it))) {
        const timeout = timeoutSecondsOf(blueprint, step) ?? 0;
        if (hasFallback(step) && timeout > limit)
          return { rule: "untested-late-fallback", params: { box: step.to.name, timeout, limit } };
      }
    }
  }
  return undefined;
}
