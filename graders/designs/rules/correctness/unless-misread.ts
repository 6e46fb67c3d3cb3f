import type { Plan } from "../../calculate/plan.ts";
import { type Hop, stepOf } from "../../graph/design.ts";
import type { Fault } from "../check.ts";

/** A fault that rests on kata's guess at the data of one of these steps is only a question. */
export function unlessMisread(plan: Plan, fault: Fault, hops: readonly Hop[]): Fault {
  const guess = hops.find(({ isGuessed }) => isGuessed);
  if (guess === undefined) return fault;
  const names = Object.keys(plan.task.data).join(", ");
  const doubt = `Line ${guess.line} was read as \`${stepOf(guess)}\`. Which data is meant? Name it there: ${names}, or a word of your own`;
  return { ...fault, text: `${fault.text}. ${doubt}`, isQuestion: true };
}
