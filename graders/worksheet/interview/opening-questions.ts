import type { Clarification } from "../definition/interview-parts.ts";
import type { Requirement, System } from "../definition/system.ts";
import { scopeAnswer } from "../render/scope-answer.ts";

/**
 * The broad questions that open any interview, answered from a definition.
 *
 * @param scaleAnswer the assumption that sets the scale, as a sentence
 */
export function openingQuestions({ requirements }: System, scaleAnswer: string): Clarification[] {
  const all = (kind: Requirement["kind"]): string =>
    requirements
      .filter((requirement) => requirement.kind === kind)
      .map(scopeAnswer)
      .join("\n");
  return [
    {
      ask: "What are the functional requirements?",
      any: [
        ...["main", "core", "key", "what", "which", "the"].map((word) => `${word} features`),
        "the requirements",
        "functional requirements",
        "use cases",
        "what is in scope",
        "what's in scope",
      ],
      answer: all("functional"),
    },
    {
      ask: "What are the non-functional requirements?",
      any: ["non-functional", "nonfunctional", "nfr*"],
      answer: all("nonFunctional"),
    },
    {
      ask: "What scale do we expect?",
      any: ["what scale", "the scale", "expected traffic", "much traffic", "expected load"],
      answer: `${scaleAnswer} Ask me for any other figure that you need.`,
    },
  ].filter(({ answer }) => answer !== "");
}
