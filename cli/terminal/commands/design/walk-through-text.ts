import {
  type BoxVerdict,
  type Chapter,
  dollars,
  duration,
  fenceBody,
  type Fix,
  isJudgment,
  lineAt,
  parseStageScript,
  percent,
  previewOf,
  readableLine,
  readBoard,
  type ShownDesign,
  type Stage,
  type TitledText,
  valueText,
  type WalkThrough,
} from "../../../../graders/designs/index.ts";
import { nameOfId } from "../../../../graders/study/index.ts";
import { assumedText, changeSentences } from "../../../ui/walk-through/change-words.ts";
import { findingTexts, JUDGMENT } from "../../../ui/walk-through/finding-text.ts";
import { billText, outcomeLabel } from "../../../ui/walk-through/outcome-words.ts";
import { captionOf, endingOf, givenText, STOPS } from "../../../ui/walk-through/timeline-words.ts";

/** A whole walk-through as Markdown. Only its first and last designs are printed in full. */
export function walkThroughMarkdown(walkThrough: WalkThrough): string {
  const { title, introduction, start, stages, ending } = walkThrough;
  const titled = (part: TitledText | undefined): string[] =>
    part ? [`## ${part.title}`, part.text] : [];
  const whole = (chapter: Chapter): string[] => [
    ...titled(chapter),
    assumedText(chapter.design),
    ...designParts(chapter.design),
  ];
  return [
    `# ${title}`,
    introduction,
    ...titled(walkThrough.questions),
    ...titled(walkThrough.api),
    ...whole(start),
    ...stages.flatMap((stage, at) => stageParts(stage, at + 1, changeParts(stage.design))),
    ...whole(ending),
    ...titled(walkThrough.expectations),
    ...titled(walkThrough.modelAnswer),
  ].join("\n\n");
}

/** One stage, with its whole design. The loads would answer its question, so they are left out. */
export function stageMarkdown(stage: Stage, number: number): string {
  return stageParts(stage, number, designParts(stage.design, false)).join("\n\n");
}

function stageParts(stage: Stage, number: number, design: readonly string[]): string[] {
  const { title, text, question, explanation, fixes, lesson, kata } = stage;
  const further = [
    lesson && `- Lesson: "${lesson.heading}", in \`kata show ${nameOfId(lesson.chapter)}\``,
    kata && `- Build this part: \`kata start ${kata}\``,
  ];
  return [
    `## ${number}. ${title}`,
    text,
    assumedText(stage.design),
    ...design,
    ...(question === undefined ? [] : [`**Predict:** ${question}`, ...answerParts(stage)]),
    ...findingParts(stage.design),
    explanation,
    `**Choose a fix before you read on.** The design now costs ${billText(stage)}.`,
    fixes.map((fix, at) => `- ${letterOf(at)}: ${fix.title}`).join("\n"),
    ...fixes.flatMap(fixParts),
    further.filter(Boolean).join("\n"),
  ];
}

function answerParts({ askedFor, culprit, design }: Stage): string[] {
  if (askedFor?.kind === "number") return [`**Answer:** ${askedFor.text}`, askedFor.formula];
  if (askedFor !== undefined && design.script !== undefined) {
    const parts = parseStageScript(design.script.lines).actors.map(
      ({ name, steps }) => `- ${name}: ${steps.map(previewOf).join("; then ")}`,
    );
    return [parts.join("\n"), "**Answer:** Here is an order that goes wrong."];
  }
  const culprits =
    culprit.kind === "box"
      ? culprit.boxes
      : culprit.lines.map((line) => `\`${withArrows(lineAt(design.sheet, line).trim())}\``);
  return [`**Answer:** ${culprits.join(", or ")}`];
}

function fixParts(fix: Fix, at: number): string[] {
  return [
    `### ${letterOf(at)}: ${fix.title}`,
    assumedText(fix.design),
    ...changeParts(fix.design),
    `**${outcomeLabel(fix)}** (${billText(fix)})`,
    fix.whyUnsolved ?? "",
    fix.text,
    ...findingParts(fix.design),
  ];
}

function findingParts(design: ShownDesign): string[] {
  return [
    ...timelineParts(design),
    ...findingTexts(design).map((text) => `> kata computes: ${text}`),
    isJudgment(design) ? `> ${JUDGMENT}` : "",
  ];
}

/** Each step is followed by the values that it changes, since a table would be too wide. */
function timelineParts({ timeline, script }: ShownDesign): string[] {
  if (timeline === undefined) return [];
  const ending = `> ${endingOf(timeline, script)}`;
  if (script?.arithmetic) return [script.arithmetic.map((it) => `- ${it}`).join("\n"), ending];
  const { actors, columns, steps } = timeline;
  const start = columns.map(({ name, value }) => `${name} = ${valueText(value)}`).join("; ");
  const lines = steps.map(({ actor, text, hasStopped, values }, at) => {
    const words = [`${at + 1}.`, actors[actor] === "" ? text : `**${actors[actor]}** ${text}`];
    if (hasStopped) words.push(STOPS);
    for (const [column, { name, value: first }] of columns.entries()) {
      const [before = first, after = first] = [steps[at - 1]?.values[column], values[column]];
      if (after !== before) words.push(`[${name} = ${valueText(after)}]`);
    }
    return words.join(" ");
  });
  return [
    [`${captionOf(script)}.`, givenText(timeline), start && `At the start: ${start}.`]
      .filter(Boolean)
      .join(" "),
    lines.join("\n"),
    ending,
  ];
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

/** A line in readable form, with Mermaid's arrows as a reader would draw them. `~>` does not wait for an answer. */
function withArrows(line: string): string {
  return readableLine(line)
    .replace(/(?<=[>)].*: .+) \[\] /, " // ")
    .replace(/-{1,2}>>/, " -> ")
    .replace("-)", " ~> ")
    .replace(": [] ", ": ")
    .replace(" [] ", ", ");
}

function letterOf(index: number): string {
  return "ABCDEFGH".charAt(index);
}
