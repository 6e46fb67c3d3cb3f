import type { Choice } from "../../model/choice.ts";
import type { OpenPoint, ScenarioResult } from "../../model/open-point.ts";
import { diagnosticOf } from "../../text/diagnostic.ts";
import type { Message } from "../../text/message.ts";
import type { Check, Finding } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { OPEN_POINT_MESSAGES } from "./open-point-messages.ts";

const MESSAGES = {
  "scenario-fails": defineMessage({
    skill: "races",
    word: (p: { story: string; expected: string; got: string }): Message => ({
      what: `${p.story} Expected: ${p.expected}. Got: ${p.got}.`,
      why: "kata ran your statements on your own tables and keys.",
      hint: "Find the first wrong step of the run, and compare its condition with the row that it met.",
      lesson: "races",
    }),
    headline: (p) => [p.got, `Expected: ${p.expected}.`],
    examples: [
      {
        story: "Ana and Ben ask for seat 14C, one second apart.",
        expected: "One fan gets it",
        got: "Both get it",
      },
    ],
  }),
  ...OPEN_POINT_MESSAGES,
};

export const SCENARIOS_RULE: Rule<typeof MESSAGES> & { stage: "runs" } = {
  title: "Your statements have the expected outcome in every order",
  topic: "race",
  stage: "runs",
  check: (results, choicesFor) =>
    results.map((result): Check => ({
      id: `run.${result.challenge}`,
      label: "Your statements run",
      weight: 0,
      faults: findingsOf(result, choicesFor),
    })),
  messages: MESSAGES,
  checks: {
    run: {
      tests: "kata executes your statements in every order of a challenge's scenarios.",
      isPerItem: true,
      comparison: { isEvent: true },
      evidence: { skill: "races" },
      interview: {
        order: 70,
        scene: "Two requests want the same thing in the same millisecond. Who gets it",
        hint: "Follow the row through both requests, with real values.",
        worked:
          "Let the store decide in one step, with a condition that the first write makes false for the second. Whoever changes no row has lost, and is told so.",
        gap: "Races",
        lesson: "transactions",
        katas: ["seat-holds", "mvcc-store"],
      },
    },
  },
};

function findingsOf(result: ScenarioResult, choicesFor: (point: OpenPoint) => Choice[]): Finding[] {
  const common = { isGate: true, topic: "race" } as const;
  if (result.state === "passed") return [];
  if (result.state === "failed")
    return [{ ...common, rule: "scenario-fails", params: result.failure, line: result.line }];
  return result.points.map((point) => {
    const choices = choicesFor(point);
    return {
      ...common,
      ...diagnosticOf(point),
      isQuestion: true,
      line: point.line,
      ...(choices.length > 0 && { choices }),
    };
  });
}
