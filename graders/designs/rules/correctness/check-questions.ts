import { attributeOf } from "../../definition/attributes.ts";
import type { Question } from "../../definition/design-parts.ts";
import type { Plan } from "../../calculate/plan.ts";
import { LETTERS } from "../../read/read-answers.ts";
import { anyOf } from "./conditions.ts";
import type { StepFormat } from "../../judge/subject.ts";
import { type Check, type Fault, askFor } from "../check.ts";
import { hasShape, mayBeBefore } from "./shapes.ts";

type Finding = Pick<Fault, "text"> & Partial<Fault>;

const WEIGHT = 25;

/** An answer counts only if the design can do what it says. */
export function checkQuestions(plan: Plan, format: StepFormat): Check[] {
  const questions = Object.entries(plan.task.questions);
  return questions.map(([id, question]) => {
    const { line, letters = [] } = plan.design.answers.get(id) ?? {};
    const fault =
      question.at === undefined
        ? tickFault(plan, format, question, letters)
        : stepFault(plan, format, id, question);
    return {
      id: `question.${id}`,
      label: question.ask,
      weight: WEIGHT / questions.length,
      faults: fault === undefined ? [] : [{ line, ...fault, isGate: question.isVital }],
    };
  });
}

/** A design without the step is not asked. */
function stepFault(
  plan: Plan,
  format: StepFormat,
  id: string,
  { ask, at = [], options }: Question,
): Finding | undefined {
  const hops = at.flatMap((condition) =>
    plan.routes.flatMap((route) =>
      route.hops.filter((hop) => hasShape(hop, route, condition, mayBeBefore)),
    ),
  );
  const hop = hops.find(({ attributes }) => id in attributes) ?? hops[0];
  if (hop === undefined) return undefined;
  const option = options.find((it) => it.id === hop.attributes[id]);
  if (option === undefined) return askFor(hop, id, ask, attributeOf(plan.task, id)?.choices ?? {});
  const fault = optionFault(plan, format, option, `\`${id}=${option.id}\``);
  return fault && { line: hop.line, ...fault };
}

function tickFault(
  plan: Plan,
  format: StepFormat,
  { options }: Question,
  letters: readonly string[],
): Finding | undefined {
  const [letter = ""] = letters;
  const option = letter === "" ? undefined : options[LETTERS.indexOf(letter)];
  const choices = `tick one of a to ${LETTERS[options.length - 1]}`;
  if (letters.length > 1)
    return {
      text: `${letters.join(" and ")} are ticked, which chooses none; ${choices}`,
      isQuestion: true,
    };
  if (option === undefined) return { text: `not answered; ${choices}`, isQuestion: true };
  return optionFault(plan, format, option, letter);
}

function optionFault(
  plan: Plan,
  format: StepFormat,
  { consequence, needs }: Question["options"][number],
  letter: string,
): Finding | undefined {
  if (consequence !== undefined) return { text: `with ${letter}, ${consequence}` };
  const answers = needs.map((need) => anyOf(need.anyOf.map((it) => format.holds(plan, it))));
  const unmet = needs.filter((_, at) => answers[at] === false);
  const need = unmet.find(({ show }) => show === undefined) ?? unmet[0];
  if (need === undefined) return answers.find((it) => typeof it !== "boolean");
  return need.show === undefined
    ? { text: `you chose ${letter}, but your design lacks ${need.lacks}` }
    : { text: `you chose ${letter}: where is ${need.lacks}? ${need.show}`, isQuestion: true };
}
