import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { stopsThatLose } from "../../calculate/stopped-retries.ts";
import { nextStepTo, possibleStopsBefore, stepsToResume } from "../../model/conflicts.ts";
import { type Step, isDurableWrite, isOneMessage, stepsBefore } from "../../model/design.ts";
import type { Message } from "../../text/message.ts";
import { ask, askFor, type AtStep, placeOf, questionAt, type StepPlace } from "../ask.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage } from "../rule.ts";
import { reportedStep } from "../steps/reported-step.ts";
import { markedTooEarly } from "./done-too-early.ts";
import { sharesTransaction, unlessRepaired } from "./dual-writes.ts";

export const STOPPED_WORK_MESSAGES = {
  "ask-duplicate-stops": defineMessage({
    word: (p: AtStep & { others?: readonly StepPlace[] }): Message =>
      questionAt(p.at, "A retry finds this write already made. What happens next?", p.others),
    examples: [{ at: { from: "API", to: "DB", step: "write tweets" } }],
  }),
};

const AFTER_DUPLICATE = {
  stop: "It takes the work as done, and skips the later steps",
  continue: "It goes on to the later steps, which may have run already",
};

/** Finds an effect that is lost for good, because the retry after a crash stops at an earlier write. */
export function stoppedWork(blueprint: Blueprint, route: Route, effect: Step): Finding[] {
  return lossAt(blueprint, route, effect, stopsThatLose(blueprint, route, effect));
}

/** Asks whether a retry stops at a write that it finds already made, if the effect would then be lost. */
export function askWhetherRetryStops(blueprint: Blueprint, route: Route, effect: Step): Finding[] {
  const { steps } = route;
  for (const stop of stopsThatLose(blueprint, route, effect, possibleStopsBefore(effect, steps))) {
    const [loss] = lossAt(blueprint, route, effect, [stop]);
    if (loss === undefined) continue;
    // A job that picks up the row saves the effect, whatever a retry does.
    if (loss.rule === "ask-repaired-rows") return [loss];
    // Skip this question if `markedTooEarly` already reports or asks about the same write, since
    // that decides the same thing.
    if (markedTooEarly(blueprint, route).some(({ line }) => line === stop.line)) return [];
    // Ask at the transaction's last write, so that the answer applies to the steps after the transaction.
    const last = steps.findLast((it) => it.verb === "write" && isOneMessage(it, stop)) ?? stop;
    const question = { rule: "ask-duplicate-stops", params: { at: placeOf(last) } } as const;
    return [askFor(last, "onConflict", question, AFTER_DUPLICATE)];
  }
  return [];
}

function lossAt(
  blueprint: Blueprint,
  route: Route,
  effect: Step,
  stops: readonly Step[],
): Finding[] {
  const { request = "", steps } = route;
  for (const stop of stops) {
    const next = nextStepTo(effect, stop, steps) ?? effect;
    const params = { request, box: stop.to.name, ...reportedStep(effect), stopsAt: stop.name };
    const finding =
      sharesTransaction(steps, stop, next) === undefined
        ? ask(next, "commit")
        : gate({ rule: "dual-write", params }, effect);
    // A job may find the work by any row that is stored before the crash.
    const rows = [stop, ...stepsBefore(stop, steps).filter(isDurableWrite)];
    const outcomes: Finding[][] = [];
    const isRepaired = stepsToResume(effect, stop, steps).some((step) =>
      rows.some((row) => {
        const outcome = unlessRepaired(blueprint, route, row, step, [finding]);
        outcomes.push(outcome);
        return outcome.length === 0;
      }),
    );
    if (isRepaired) continue;
    return outcomes.find(([it]) => it?.isQuestion) ?? outcomes[0] ?? [];
  }
  return [];
}

/** Whether a finding says that a retry stops before its work is done. */
export function isStoppedWork({ rule, params }: Finding): boolean {
  return rule === "dual-write" && params.stopsAt !== undefined;
}
