import { secondsOf } from "../../definition/attributes.ts";
import type { Condition, StepCondition } from "../../definition/condition.ts";
import type { Plan, Route } from "../../calculate/plan.ts";
import { type Fault, ask, askAttribute } from "../check.ts";
import { hasLayout, hasShape } from "./shapes.ts";
import type { Hop } from "../../graph/design.ts";
import { isSameKey } from "../../read/read-partitions.ts";
import { ownerFault } from "./owners.ts";
import { hasField } from "./picked-fields.ts";
import { raceAt } from "./races.ts";

/** Yes, no, or the question that would decide it. */
export type Answer = boolean | Fault;

/** Yes if any is. Otherwise, the first question. */
export function anyOf(answers: readonly Answer[]): Answer {
  return answers.includes(true) || (answers.find((it) => it !== false) ?? false);
}

/** Whether a design has what a definition asks for. A sketched request is taken to have it. */
export function holds(plan: Plan, condition: Condition): Answer {
  if ("field" in condition) return hasField(plan, condition);
  if (!("before" in condition)) return hasLayout(plan, condition);
  if (plan.sketched.includes(condition.in ?? "")) return true;
  const answer = anyOf(matchesOf(plan, condition).map((it) => it.answer));
  return typeof answer === "boolean" ? answer !== condition.isAbsent : answer;
}

/** These faults, unless one of a definition's exemptions holds or is still open. */
export function unlessExempt(
  plan: Plan,
  exemptions: readonly Condition[],
  faults: readonly Fault[],
): readonly Fault[] {
  const answer = faults.length === 0 || anyOf(exemptions.map((it) => holds(plan, it)));
  return answer === false ? faults : answer === true ? [] : [answer];
}

/** The steps that fit a condition, or may once a question is answered. */
export function matchesOf(plan: Plan, condition: StepCondition): { hop: Hop; answer: Answer }[] {
  return plan.routes
    .flatMap((route) =>
      route.hops
        .filter((hop) => hasShape(hop, route, condition))
        .map((hop) => ({ hop, answer: fits(plan, route, hop, condition) })),
    )
    .filter(({ answer }) => answer !== false);
}

function fits(plan: Plan, route: Route, hop: Hop, { step, how, has = {} }: StepCondition): Answer {
  const fault =
    how === "guarded" ? raceAt(hop, route) : how === "owned" ? ownerFault(plan, hop) : undefined;
  if (fault !== undefined) return fault.asks !== undefined && fault;
  for (const [name, values] of Object.entries(has)) {
    const value = hop.attributes[name];

    if (value === undefined && name === "state" && hop.verb === "write")
      return step !== undefined && ask(hop, name, "done pending failed");
    if (value === undefined) return step !== undefined && askAttribute(plan.task, hop, name);
    if (!values.some((it) => isValue(value, it))) return false;
  }
  return true;
}

/** `by` stands for `by:` with any key, and `>1s` for any longer duration. */
function isValue(value: string, wanted: string): boolean {
  if (wanted.startsWith(">")) return (secondsOf(value) ?? 0) > (secondsOf(wanted.slice(1)) ?? 0);
  return isSameKey(value, wanted) || value.startsWith(`${wanted}:`);
}
