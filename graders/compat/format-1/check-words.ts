import type { System } from "../../designs/task/system.ts";
import { judgeBottlenecks, judgeDecisions, judgeRequirements } from "./judge-prose.ts";
import { modelAnswer } from "../../designs/sheet/model-answer.ts";
import type { Problem } from "../../designs/authoring/verify/problem.ts";

/**
 * The model answer's sentences must match their concepts' keywords, with copy detection turned off.
 */
export function checkWords(system: System): Problem[] {
  const answer = modelAnswer(system);
  const hits = [
    ...judgeRequirements({ body: answer.requirements, line: 1 }, system.requirements, []),
    ...judgeDecisions({ body: answer.decisions, line: 1 }, system.decisions, []),
    ...judgeBottlenecks({ body: answer.bottlenecks, line: 1 }, system.bottlenecks, []),
  ];
  const matched = new Set(hits.filter(({ credit }) => credit > 0).map(({ id }) => id));
  const wanted = [
    ...system.requirements.map(({ id }) => `requirements.${id}`),
    ...system.decisions.map(({ id }) => `decisions.${id}`),
    ...system.bottlenecks.map(({ id }) => `bottlenecks.${id}`),
  ];
  return wanted
    .filter((id) => !matched.has(id))
    .map((id) => ({
      check: "words",
      place: id.split("."),
      message: `The definition's own text for ${id} does not match its keywords.`,
      fix: "Add a word of the text to the concept, or say the text in its words.",
    }));
}
