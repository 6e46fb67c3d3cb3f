import {
  clockText,
  type GuideStep,
  type InterviewGuide,
  OTHER_DESIGNS,
} from "../../../graders/rounds/index.ts";
import { firstUses } from "./plain-terms.ts";

export const DIAGRAM_KEY = "With ─> the caller waits for the answer, and with ~> it does not.";

/** The interviewer's script for printing. To stay short, it has one follow-up for each section. */
export function guideMarkdown(guide: InterviewGuide): string {
  const { title, terms, hardParts, expectations, sections, steps, rubric } = guide;
  const changed = Object.entries(terms.overrides).map(([name, value]) => `\`${name}\` is ${value}`);
  const blocks = [
    `# ${title}: interviewer's script`,
    `${terms.minutes} minutes, ${terms.level} interview. It has the answers, so do not hand it out.`,
    ...(changed.length === 0
      ? []
      : [
          `In this variant, ${changed.join(" and ")}. The expected estimates follow that, but the answers to follow-ups use the usual numbers.`,
        ]),
    "## Before you begin",
    "The hard parts:",
    list(hardParts.map(({ question, answer }) => `**${question}** ${answer}`)),
    "What good looks like:",
    list(expectations),
    OTHER_DESIGNS,
    "## If the candidate asks",
    table(
      ["assumption", "value"],
      guide.figures.map(({ label, value }) => [label, value]),
    ),
    table(
      ["question", "answer"],
      guide.answers.map(({ ask, answer }) => [ask, answer]),
    ),
    list(guide.scope),
    ...sections.flatMap(({ id, title: name, fromMinute }) => [
      `## ${clockText(fromMinute * 60_000)} ${name}`,
      ...printedSteps(steps.filter(({ section }) => section === id)).flatMap((step) =>
        stepBlocks(guide, step),
      ),
    ]),
    "## Rubric",
    table(
      ["skill", "1", "2", "3", "4", "expected", "score"],
      rubric.map(({ label, anchors, expect }) => [label, ...anchors, `${expect[terms.level]}`, ""]),
    ),
  ].filter((block) => block !== "");
  return `${withDefinitions(blocks).join("\n\n")}\n`;
}

/** Adds a definition of each technical term below the block that first uses it. */
function withDefinitions(blocks: readonly string[]): string[] {
  const newTerms = firstUses();
  return blocks.flatMap((block) => {
    const terms = block.startsWith("#") ? [] : newTerms(block);
    const meanings = terms.map(({ name, meaning }) => `**${name}:** ${meaning}`);
    return meanings.length === 0 ? block : [block, `> ${meanings.join(" ")}`];
  });
}

function printedSteps(steps: readonly GuideStep[]): GuideStep[] {
  const followUp = steps.find(isFollowUp);
  return steps.filter((step) => step.isSpare !== true && (!isFollowUp(step) || step === followUp));
}

function isFollowUp({ id }: GuideStep): boolean {
  return id.startsWith("follow-up.");
}

function stepBlocks({ ours }: InterviewGuide, step: GuideStep): string[] {
  const { say, estimate, facts = [], listenFor, answer, followUp, entry, aid } = step;
  return [
    `**Say:** ${say}`,
    list([
      ...(estimate === undefined ? facts : [estimate.expected]),
      ...(isFollowUp(step) || entry !== undefined ? [`Listen for: ${listenFor.join("; ")}.`] : []),
      ...(answer === undefined ? [] : [`Answer: ${answer.replaceAll("\n", " ")}`]),
      ...(followUp === undefined ? [] : [`Follow up: “${followUp.ask}” ${followUp.answer}`]),
    ]),
    aid === "dataModel" || aid === "api" ? `Ours:\n\n${fenced(ours[aid])}` : "",
    aid === "ourDesign" ? `Our design. ${DIAGRAM_KEY}\n\n${fenced(ours.diagram)}` : "",
  ];
}

function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join("\n");
}

function fenced(text: string): string {
  return `\`\`\`text\n${text}\n\`\`\``;
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|").replaceAll("\n", " ")).join(" | ")} |`;
  return rows.length === 0 ? "" : [head, head.map(() => "---"), ...rows].map(line).join("\n");
}
