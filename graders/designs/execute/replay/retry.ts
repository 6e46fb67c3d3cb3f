import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { keyThatStopsCall } from "../../calculate/stopped-retries.ts";
import { stepsInRunOf } from "../../model/branches.ts";
import { goesOnTo, stopsBefore } from "../../model/conflicts.ts";
import { ancestorsOf, consumerOf, type Step, isOneMessage, rootOf } from "../../model/design.ts";
import { isLookupGuarded, isRowFresh, refusingCondition } from "../../model/retry-keys.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { actionAt, wordsFor } from "./actions.ts";
import type { Action } from "./replay.ts";
import type { Scenario } from "./scenario.ts";
import type { Move } from "../search.ts";

/** How a step's idempotency key handles a retry: it is rejected, looked up first, or let through. */
type Deduplication = "refuses" | "looks" | "none";

interface State {
  /** How many turns each attempt has taken. The second is absent until it has begun. */
  readonly taken: readonly number[];
  readonly effects: number;
}

/**
 * A scenario in which a step is attempted twice, because the answer to the first attempt is
 * late or lost. It fails if both attempts take effect.
 * @param effect a write or a call that may happen only once
 * @param isKeyless whether the stated idempotency key is known to be useless, as when no column stores it
 */
export function retry(
  blueprint: Blueprint,
  route: Route,
  effect: Step,
  isKeyless: boolean = false,
): Scenario<State> | undefined {
  const { once } = blueprint.data(effect.name);
  if (refusingCondition(effect, route.steps, once?.conditionOn) !== undefined) return undefined;
  const keyed = keyedSteps(blueprint, route, effect);
  const isVoid = (step: Step): boolean => isKeyless || isRowFresh(step, route.steps);
  const deduplications = keyed.map((step) =>
    isVoid(step) ? "none" : deduplicationOf(step, effect),
  );
  // A key that is not stated counts as safe.
  const isRefused = deduplications.includes("refuses") || (keyed.length === 0 && !isKeyless);
  const lookup = keyed[deduplications.indexOf("looks")];
  const refusing = keyed[deduplications.indexOf("refuses")];
  const turns = lookup === undefined ? ["act"] : ["look", "act"];

  const movesFrom = ({ taken, effects }: State): Move<State, Action[]>[] => {
    const moves: Move<State, Action[]>[] = [];
    for (const [lane, at] of taken.entries()) {
      const next = taken.with(lane, at + 1);
      if (turns[at] === "look" && effects === 0) {
        const params = { box: effect.from.name };
        const event = actionAt(lookup ?? effect, lane, { rule: "replay-finds-no-attempt", params });
        moves.push({ event: [event], state: { taken: next, effects } });
      } else if (turns[at] === "act" && (effects === 0 || !isRefused)) {
        const event = actionAt(effect, lane, wordsFor(effect));
        moves.push({ event: [event], state: { taken: next, effects: effects + 1 } });
      } else if (at < turns.length && refusing !== undefined) {
        const params = { box: refusing.to.name, key: refusing.attributes.key ?? "" };
        const event = actionAt(refusing, lane, { rule: "replay-finds-key", params });
        moves.push({ event: [event], state: { taken: taken.with(lane, turns.length), effects } });
      }
    }
    if (taken.length === 1 && taken[0] !== 0)
      moves.push({
        event: [repetitionOf(route, effect)],
        state: { taken: [...taken, 0], effects },
      });
    return moves;
  };

  const isCall = effect.verb === "call";
  const values = valuesOf(effect, route);
  const end: Diagnostic = isCall
    ? { rule: "replay-called-twice", params: { box: effect.to.name } }
    : { rule: "replay-written-twice", params: { data: effect.name } };
  return {
    start: { taken: [0], effects: 0 },
    movesFrom,
    hasFailed: ({ effects }) => effects > 1,
    replayOf: (run) => ({
      lanes: ["First attempt", "Second attempt"],
      stored: [{ box: effect.to.name, data: isCall ? "" : effect.name, start: values[0] }],
      steps: run.flatMap(({ event, state }) =>
        event.map((it) => ({ ...it, values: [values[state.effects] ?? ""] })),
      ),
      end: run.at(-1)?.state.effects === 1 ? { rule: "replay-happened-once" } : end,
    }),
  };
}

/**
 * Returns the steps whose idempotency keys can stop `effect` from happening twice: the
 * writes of its own transaction, and earlier records of attempts.
 */
function keyedSteps(blueprint: Blueprint, { steps }: Route, effect: Step): Step[] {
  const { key, commit } = effect.attributes;
  if (effect.verb === "call") {
    const stop = keyThatStopsCall(blueprint, steps, effect);
    if (stop !== undefined) return [stop];
    return key === undefined ? [] : [effect];
  }
  const stops = stopsBefore(effect, steps).filter((it) => consumerOf(it) === consumerOf(effect));
  const writes = stepsInRunOf(effect, steps).filter(({ verb }) => verb === "write");
  const isRecord = (step: Step): boolean => {
    if (steps.indexOf(step) > steps.indexOf(effect) || consumerOf(step) !== consumerOf(effect))
      return false;
    if (blueprint.data(step.name).isListed)
      return step.name === blueprint.data(effect.name).once?.guard;
    // A record that is never updated cannot tell a retry whether the effect has followed.
    const isUpdated = writes.some((it) => it !== step && it.name === step.name);
    return isUpdated || commit === "together" || (key !== "fresh" && key !== "lookup");
  };
  const covers = (step: Step): boolean =>
    !goesOnTo(effect, step, steps) &&
    (isOneMessage(step, effect) || isRecord(step) || stops.includes(step));
  return writes.filter(
    (step) => step.attributes.key !== undefined && (step === effect || covers(step)),
  );
}

function deduplicationOf(step: Step, effect: Step): Deduplication {
  const { key, mode, column, param } = step.attributes;
  if (key === "lookup") return step.verb === "write" && isLookupGuarded(step) ? "refuses" : "looks";
  if (key === "none" || key === "fresh") return "none";
  if (key === "same") return mode === "add" || step !== effect ? "none" : "refuses";
  return key === "caller" && (column === "none" || param === "none") ? "none" : "refuses";
}

/** Returns the action that starts the second attempt: a redelivery, the caller's retry, or the job's next run. */
function repetitionOf({ task }: Route, effect: Step): Action {
  const webhook = ancestorsOf(effect).find(({ from }) => from.kind === "external");
  const start = consumerOf(effect) ?? webhook ?? rootOf(effect);
  const params = { box: start.from.name };
  if (start.verb === "deliver" || start.outboxOf === start.from)
    return actionAt(start, 1, { rule: "replay-redelivers", params });
  const isCaller = start.from.capacity.role === "outside" || task?.isInternal === false;
  if (isCaller && start.outboxOf === undefined)
    return actionAt(start, 1, { rule: "replay-resends", params });
  return { rule: "replay-runs-again", params, lane: 1, box: params.box, line: start.line };
}

/** The texts for the stored value after the effect has happened zero times, once and twice. */
function valuesOf(effect: Step, { task }: Route): readonly [string, string, string] {
  const { verb, attributes } = effect;
  if (verb === "call") return ["no call", "1 call", "2 calls"];
  if (attributes.mode === "add") return ["unchanged", "added once", "added twice"];
  const isCreated = attributes.mode === "insert" || attributes.id !== undefined;
  const isChange =
    attributes.mode === "update" ||
    (task?.contested.includes(effect.name) === true && attributes.guard !== "unique");
  if (isChange && !isCreated) return ["unchanged", "changed once", "changed twice"];
  // A consumer's write may change an existing row, so avoid wording that claims a new row unless the step says so.
  const isNewRow = isCreated || attributes.key === "fresh";
  if (!isNewRow && consumerOf(effect) !== undefined)
    return ["not written", "written once", "written twice"];
  return ["no row", "1 row", "2 rows"];
}
