import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Condition } from "../../task/condition.ts";
import type { Question } from "../../task/design-parts.ts";
import { LETTERS } from "../../task/option-letters.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { askAttribute, type Check, type Fault, type FaultFacts } from "../check.ts";
import { hasShape, mayBeBefore } from "../steps/shapes.ts";
import { anyOf } from "./conditions.ts";

/** A fault whose question decides whether it prevents a pass, and usually its line. */
type AnswerFault = Diagnostic & Partial<FaultFacts>;

/** The part of a sheet's format that decides conditions. */
interface Conditions {
  holds(blueprint: Blueprint, condition: Condition): boolean | Fault;
}

const WEIGHT = 25;

/** An answer counts only if the design can do what it says. */
export function checkQuestions(blueprint: Blueprint, format: Conditions): Check[] {
  const questions = Object.entries(blueprint.task.questions);
  return questions.map(([id, question]) => {
    const { line, letters = [] } = blueprint.design.answers.get(id) ?? {};
    const fault =
      question.at === undefined
        ? tickFault(blueprint, format, question, letters)
        : stepFault(blueprint, format, id, question);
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
  blueprint: Blueprint,
  format: Conditions,
  id: string,
  { at = [], options }: Question,
): AnswerFault | undefined {
  const hops = at.flatMap((condition) =>
    blueprint.routes.flatMap((route) =>
      route.hops.filter((hop) => hasShape(hop, route, condition, mayBeBefore)),
    ),
  );
  const hop = hops.find(({ attributes }) => id in attributes) ?? hops[0];
  if (hop === undefined) return undefined;
  const option = options.find((it) => it.id === hop.attributes[id]);
  if (option === undefined) return askAttribute(blueprint.task, hop, id);
  const fault = optionFault(blueprint, format, option, `${id}=${option.id}`, true);
  return fault && { line: hop.line, ...fault };
}

function tickFault(
  blueprint: Blueprint,
  format: Conditions,
  { options }: Question,
  letters: readonly string[],
): AnswerFault | undefined {
  const [letter = ""] = letters;
  const option = letter === "" ? undefined : options[LETTERS.indexOf(letter)];
  const lastLetter = LETTERS.charAt(options.length - 1);
  if (letters.length > 1)
    return { rule: "several-answers", params: { letters, lastLetter }, isQuestion: true };
  if (option === undefined)
    return { rule: "not-answered", params: { lastLetter }, isQuestion: true };
  return optionFault(blueprint, format, option, letter, false);
}

function optionFault(
  blueprint: Blueprint,
  format: Conditions,
  { text: choice, consequence, needs }: Question["options"][number],
  answer: string,
  isAtStep: boolean,
): AnswerFault | undefined {
  if (consequence !== undefined)
    return { rule: "wrong-answer", params: { answer, choice, consequence, isAtStep } };
  const answers = needs.map((need) => anyOf(need.anyOf.map((it) => format.holds(blueprint, it))));
  const unmet = needs.filter((_, at) => answers[at] === false);
  const need = unmet.find(({ show }) => show === undefined) ?? unmet[0];
  if (need === undefined) return answers.find((it) => typeof it !== "boolean");
  const { lacks, show } = need;
  return show === undefined
    ? { rule: "answer-lacks-support", params: { answer, choice, lacks } }
    : { rule: "answer-not-shown", params: { answer, choice, lacks, show }, isQuestion: true };
}
