import type { Blueprint } from "../../calculate/blueprint.ts";
import { type Hop, stepOf } from "../../design/design.ts";
import type { Finding } from "../check.ts";

/** A fault that rests on kata's guess at the data of one of these steps is only a question. */
export function unlessMisread(blueprint: Blueprint, fault: Finding, hops: readonly Hop[]): Finding {
  const guess = hops.find(({ isGuessed }) => isGuessed);
  if (guess === undefined) return fault;
  const params = { line: guess.line, step: stepOf(guess), names: Object.keys(blueprint.task.data) };
  const doubt = {
    rule: "step-may-be-misread",
    params,
    ...(fault.note && { note: fault.note }),
  } as const;
  return { ...fault, note: doubt, isQuestion: true };
}
