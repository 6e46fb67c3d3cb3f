import type { Clarification } from "../../../designs/task/interview-parts.ts";
import type { Requirement, System } from "../../../designs/task/system.ts";
import { scopeAnswer, scopeOf } from "../../../designs/render/scope-answer.ts";

/**
 * The broad questions that open any interview, answered from a definition.
 *
 * @param scaleAnswer the assumption that sets the scale, as a sentence
 */
export function openingQuestions({ requirements }: System, scaleAnswer: string): Clarification[] {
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
      answer: allOf(requirements, "functional"),
    },
    {
      ask: "What are the non-functional requirements?",
      any: ["non-functional", "nonfunctional", "nfr*"],
      answer: allOf(requirements, "nonFunctional"),
    },
    {
      ask: "What scale do we expect?",
      any: ["what scale", "the scale", "expected traffic", "much traffic", "expected load"],
      answer: `${scaleAnswer} Ask me for any other figure that you need.`,
    },
    {
      ask: "Who uses it?",
      any: [
        "who uses",
        "who will use",
        "who is using",
        "who are the users",
        "who are our users",
        "who is it for",
      ],
      answer: `Think of its users by what they need from it:\n${allOf(requirements, "functional")}`,
    },
    {
      ask: "What must never happen?",
      any: ["never happen", "not happen", "never go wrong", "what guarantees", "which guarantees"],
      answer: `We must never break these promises:\n${allOf(requirements, "nonFunctional")}`,
    },
  ].filter(({ answer }) => answer !== "");
}

/** Questions that the interviewer invites, for a definition that has no answer of its own to them. */
export function fallbackQuestions({ requirements }: System, scaleAnswer: string): Clarification[] {
  return [
    {
      ask: "How do I draw that?",
      any: [
        "how do i draw",
        "how can i draw",
        "how would i draw",
        "how to draw",
        "how do i show",
        "how do i add",
      ],
      answer:
        "On the board, pick a request, and click its boxes in the order of the calls. In a file, write each call as a line such as `API->>DB: write notes`. An arrow starts at the box that acts, so a change stream or an outbox starts at the database.",
    },
    {
      ask: "How many users are there?",
      any: ["how many users"],
      answer: `I measure the scale differently. ${scaleAnswer}`,
    },
    {
      ask: "What is out of scope?",
      any: ["what is out of scope", "what's out of scope"],
      answer: `You may leave out everything but this:\n${allOf(requirements, "functional")}`,
    },
    {
      ask: "What latency, availability and consistency do we need?",
      any: ["latency", "availability", "consistency", "how fast", "how quickly", "how reliable"],
      answer: `Beyond these, state an assumption:\n${allOf(requirements, "nonFunctional")}`,
    },
  ];
}

function allOf(requirements: readonly Requirement[], kind: Requirement["kind"]): string {
  return requirements
    .filter((requirement) => scopeOf(requirement) === kind)
    .map(scopeAnswer)
    .join("\n");
}
