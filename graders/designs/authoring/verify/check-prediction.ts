import type { StageScene } from "../../walk-through/play-script.ts";
import { lineOfDirective, type ScriptProblem, valuesOf } from "../../walk-through/script.ts";
import type { Stage } from "../../walk-through/walk-through.ts";

/** Maximum chance that a random order of steps fails. Above it, asking for a failing order is too easy. */
const MAX_HARM_CHANCE = 0.5;

/** A number or an order that a stage asks for must exist, and must be left for the learner to find. */
export function checkPrediction(scene: StageScene, stage: Stage | undefined): ScriptProblem[] {
  if (stage === undefined || valuesOf(scene.section, "ask-for").length === 0) return [];
  const message = problemOf(scene, stage);
  const line = lineOfDirective(scene.section, "ask-for");
  return message === undefined ? [] : [{ line, message }];
}

function problemOf({ script }: StageScene, stage: Stage): string | undefined {
  const { askedFor, title, text, question } = stage;
  if (askedFor === undefined)
    return '"ask-for:" takes a {{figure}}. With a script, it also takes "order", or the name of a number.';
  if (askedFor.kind === "order")
    return (script?.orders.harmChance ?? 0) > MAX_HARM_CHANCE
      ? "Steps that are picked at random mostly go wrong, so ask for something else than their order."
      : undefined;
  if (askedFor.value < 0) return "A learner cannot enter a negative number.";
  const scene = ` ${title} ${text} ${question} `.replace(/[.,:;?]?\s+/g, " ");
  return scene.includes(` ${askedFor.text} `)
    ? `The scene gives away the answer, which is ${askedFor.text}.`
    : undefined;
}
