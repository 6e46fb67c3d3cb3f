import type { System } from "../designs/task/system.ts";

/**
 * A frozen definition names no skills, so its questions and flaws take those of today's definition.
 * A request's flaws get a skill only if all of today's flaws of that request have the same.
 */
export function inheritSkills(frozen: System, { design: today }: System): System {
  if (frozen.design === undefined || today === undefined) return frozen;
  const questions = { ...frozen.design.questions };
  for (const [id, question] of Object.entries(questions))
    questions[id] = { ...question, skill: today.questions[id]?.skill };
  const requests = { ...frozen.design.requests };
  for (const [id, request] of Object.entries(requests)) {
    const skills = new Set(today.requests[id]?.flaws.map(({ skill }) => skill));
    const [skill] = skills.size === 1 ? skills : [];
    requests[id] = { ...request, flaws: request.flaws.map((flaw) => ({ ...flaw, skill })) };
  }
  return { ...frozen, design: { ...frozen.design, questions, requests } };
}
