import { plural } from "../../../graders/model/index.ts";
import type { FollowUp, OpenMock, RoundResult } from "../../../graders/rounds/index.ts";

/** The report of a round as Markdown. @param isUnlocked whether answers to the follow-ups may be shown */
export function mockReport(
  { format, task, plannedMinutes, isScaling }: OpenMock,
  { points, minutes, hints, facts }: RoundResult,
  followUps: readonly FollowUp[],
  isUnlocked: boolean,
): string {
  const over = minutes > plannedMinutes ? `, ${minutes - plannedMinutes} over` : "";
  const help = isScaling === true ? "" : `, with ${hints} ${plural(hints, "hint")}`;
  const answers = isUnlocked
    ? `Our answers: \`kata review ${task} --solution\`. To memorize them: \`kata practice cards ${task}\`.`
    : `Our answers open when you solve it, or when you give up with \`kata review ${task} --solution --give-up\`.`;
  const next =
    isScaling === true
      ? `This round does not solve the kata. To build the whole system yourself: \`kata start ${task}\`.`
      : answers;
  const asked = followUps.map(
    ({ question, answer }) => `- ${question}${answer === "" ? "" : ` You: ${answer}`}`,
  );
  return `${[
    `# Mock ${format} round: ${task}`,
    `**${points} of 100 points** in ${minutes} of ${plannedMinutes} minutes${over}${help}.`,
    ...(facts.length === 0 ? [] : [facts.map((fact) => `- ${fact}`).join("\n")]),
    ...(followUps.length === 0 ? [] : ["## Follow-ups", asked.join("\n"), next]),
  ].join("\n\n")}\n`;
}
