import {
  type BoxVerdict,
  type Chapter,
  dollars,
  duration,
  fenceBody,
  type Fix,
  lineAt,
  percent,
  readBoard,
  type ShownDesign,
  type Stage,
  type WalkThrough,
} from "../../../../graders/designs/index.ts";
import { nameOfId } from "../../../../graders/study/index.ts";
import { changeSentences } from "../../../ui/walk-through/change-words.ts";
import { findingText, findingCaption } from "../../../ui/walk-through/finding-text.ts";
import { billText, OUTCOME_LABELS } from "../../../ui/walk-through/outcome-words.ts";

/** A whole walk-through as Markdown. Only its first and last designs are printed in full. */
export function walkThroughMarkdown(walkThrough: WalkThrough): string {
  const { title, introduction, start, stages, ending, expectations } = walkThrough;
  const whole = (chapter: Chapter): string[] => [
    `## ${chapter.title}`,
    chapter.text,
    ...designParts(chapter.design),
  ];
  return [
    `# ${title}`,
    introduction,
    ...whole(start),
    ...stages.flatMap((stage, at) => stageParts(stage, at + 1, changeParts(stage.design))),
    ...whole(ending),
    `## ${expectations.title}`,
    expectations.text,
  ].join("\n\n");
}

/** One stage, with its whole design. The loads would answer its question, so they are left out. */
export function stageMarkdown(stage: Stage, number: number): string {
  return stageParts(stage, number, designParts(stage.design, false)).join("\n\n");
}

function stageParts(stage: Stage, number: number, design: readonly string[]): string[] {
  const { title, text, question, culprit, explanation, fixes, lesson, kata } = stage;
  const culprits =
    culprit.kind === "box"
      ? culprit.boxes
      : culprit.lines.map((line) => `\`${withArrows(lineAt(stage.design.sheet, line).trim())}\``);
  const further = [
    lesson && `- Lesson: "${lesson.heading}", in \`kata show ${nameOfId(lesson.chapter)}\``,
    kata && `- Build this part: \`kata start ${kata}\``,
  ];
  return [
    `## ${number}. ${title}`,
    text,
    ...design,
    `**Predict:** ${question}`,
    `**Answer:** ${culprits.join(", or ")}`,
    explanation,
    ...findingParts(stage.design),
    `**Choose a fix before you read on.** The design now costs ${billText(stage)}.`,
    fixes.map((fix, at) => `- ${letterOf(at)}: ${fix.title}`).join("\n"),
    ...fixes.flatMap(fixParts),
    further.filter(Boolean).join("\n"),
  ];
}

function fixParts(fix: Fix, at: number): string[] {
  return [
    `### ${letterOf(at)}: ${fix.title}`,
    ...changeParts(fix.design),
    `**${OUTCOME_LABELS[fix.outcome]}** (${billText(fix)})`,
    fix.text,
    ...findingParts(fix.design),
  ];
}

function findingParts({ findings }: ShownDesign): string[] {
  return findings.map((finding) => `> ${findingCaption([finding])}: ${findingText(finding)}`);
}

const SIGNS = { added: "+", removed: "-", kept: " " } as const;

function changeParts(design: ShownDesign): string[] {
  const { changes } = design;
  const diffs = changes.flatMap((change) => {
    if (change.kind !== "steps") return [];
    const states = change.lines.map(({ state }) => state !== "kept");
    const shown = change.lines.slice(states.indexOf(true), states.lastIndexOf(true) + 1);
    return codeBlock(
      change.label,
      shown.map(({ state, text }) => SIGNS[state] + text),
    );
  });
  return [changes.flatMap((it) => changeSentences(it, design)).join(" "), ...diffs];
}

function designParts({ sheet, boxes, latencies }: ShownDesign, showsLoad = true): string[] {
  const diagrams = readBoard(sheet).diagrams.filter(({ steps }) => steps.length > 0);
  const rows = [COLUMNS, COLUMNS.map(() => "---"), ...boxes.map(boxCells)];
  return [
    rows.map((cells) => `| ${cells.slice(0, showsLoad ? undefined : 3).join(" | ")} |`).join("\n"),
    ...diagrams.map(({ name, fences }) => {
      const latency = latencies.find(({ request }) => request === name);
      const time =
        !showsLoad || latency === undefined || latency.isOverloaded
          ? ""
          : ` (${duration(latency.ms)}; the limit is ${duration(latency.limitMs)})`;
      const lines = fences.flatMap((fence) => fenceBody(sheet, fence).split("\n").slice(1));
      return codeBlock(name + time, lines);
    }),
  ];
}

const COLUMNS = ["box", "kind", "size", "load", "a month"];

function boxCells({ name, kind, size, use, dollars: cost = 0 }: BoxVerdict): string[] {
  const { shards = 1, copies = "" } = size ?? {};
  return [
    name,
    kind,
    shards === 1 ? String(copies) : `${shards} × ${copies}`,
    use === undefined ? "" : percent(use),
    cost > 0 ? dollars(cost) : "",
  ];
}

function codeBlock(heading: string, lines: readonly string[]): string {
  return ["```text", heading, ...lines.map(withArrows), "```"].join("\n");
}

/** Mermaid's arrows, as a reader would draw them. `~>` does not wait for an answer. */
function withArrows(step: string): string {
  return step
    .replace(/-{1,2}>>/, " -> ")
    .replace("-)", " ~> ")
    .replace(": [] ", ": ")
    .replace(" [] ", ", ");
}

function letterOf(index: number): string {
  return "ABCDEFGH".charAt(index);
}
