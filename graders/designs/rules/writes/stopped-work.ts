import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { stopsThatLose } from "../../calculate/stopped-retries.ts";
import { nextStepTo, stepsToResume } from "../../design/conflicts.ts";
import { type Hop, isDurableWrite, stepsBefore } from "../../design/design.ts";
import { ask } from "../ask.ts";
import { type Finding, gate } from "../check.ts";
import { reportedStep } from "../steps/reported-step.ts";
import { sharesTransaction, unlessRepaired } from "./dual-writes.ts";

/** Finds an effect that is lost for good, because the retry after a crash stops at an earlier write. */
export function stoppedWork(blueprint: Blueprint, route: Route, effect: Hop): Finding[] {
  const { request = "", hops } = route;
  for (const stop of stopsThatLose(blueprint, route, effect)) {
    const next = nextStepTo(effect, stop, hops) ?? effect;
    const params = { request, box: stop.to.name, ...reportedStep(effect), stopsAt: stop.name };
    const finding =
      sharesTransaction(hops, stop, next) === undefined
        ? ask(next, "commit")
        : gate({ rule: "dual-write", params }, effect);
    // A job may find the work by any row that is stored before the crash.
    const rows = [stop, ...stepsBefore(stop, hops).filter(isDurableWrite)];
    const outcomes = stepsToResume(effect, stop, hops).flatMap((step) =>
      rows.map((row) => unlessRepaired(blueprint, route, row, step, [finding])),
    );
    if (outcomes.some((it) => it.length === 0)) continue;
    return outcomes.find(([it]) => it?.isQuestion) ?? outcomes[0] ?? [];
  }
  return [];
}

/** Whether a finding says that a retry stops before its work is done. */
export function isStoppedWork({ rule, params }: Finding): boolean {
  return rule === "dual-write" && params.stopsAt !== undefined;
}
