import {
  type Diagram,
  type Frame,
  spacedDuration,
  type BoardStep,
  stepPhrase,
  unescaped,
} from "../../../../graders/designs/index.ts";
import { gistOf, stepFacts, stepWords } from "../../../../graders/editor/index.ts";

/** A step's details, other than its two boxes and its operation, in plain words. */
export interface StepDetails {
  /** Short phrases for when the step runs, and whether its caller waits. */
  readonly timing: readonly string[];
  /** The step's attributes, comment and notes. */
  readonly facts: readonly string[];
}

const CONDITIONS = new Map([
  ["miss", "only after a cache miss"],
  ["hit", "only after a cache hit"],
  ["failure", "only after a failure"],
  ["timeout", "only after a timeout"],
  ["rarely", "only now and then"],
]);

/** Which attributes to show. `none` avoids revealing an answer, and `unlessNoted` hides them if the step has a note. */
type Attributes = "all" | "unlessNoted" | "none";

export function detailsOf(
  { steps }: Diagram,
  step: BoardStep,
  shown: Attributes = "all",
): StepDetails {
  const { comment } = stepWords(step);
  const { statements, pairs } = stepFacts(step);
  const reply = steps.findLastIndex(({ isReply, to }) => isReply && to === steps[0]?.from);
  const isAfterReply = reply >= 0 && steps.indexOf(step) > reply;
  const wait = isAfterReply ? "after the reply" : step.arrow === "open" ? "not waited for" : [];
  const attributes = [
    ...statements.map(upperFirst),
    ...pairs.flatMap(([name, value]) => attributeLabel(name, value) ?? []),
  ];
  const remarks = [comment, ...step.notes.split("; ")]
    .map((it) => unescaped(it).trim())
    .filter((it) => it !== "" && it !== gistOf(step))
    .map(upperFirst);
  const hasAttributes = shown === "all" || (shown === "unlessNoted" && remarks.length === 0);
  return {
    timing: [...new Set([...step.frames.map((it) => conditionOf(it, steps)), wait].flat())],
    facts: [...new Set([...remarks, ...(hasAttributes ? attributes : [])])].map((it) =>
      it.replace(/(?<![.?!])$/, "."),
    ),
  };
}

function conditionOf(
  { keyword, label, block, branch }: Frame,
  steps: readonly BoardStep[],
): string {
  if (keyword === "par") {
    const other = steps.find(({ frames }) =>
      frames.some((it) => it.block === block && it.branch !== branch),
    );
    return other === undefined ? "in parallel" : `at the same time as “${gistOf(other)}”`;
  }
  const [word = "", comment = ""] = unescaped(label)
    .split("[]")
    .map((it) => it.trim());
  const words = [CONDITIONS.get(word.toLowerCase()) ?? word, comment].filter(Boolean).join(", ");
  if (keyword === "loop") return `repeats ${words}`.trim();
  if (word !== "") return words;
  return comment === "" ? "only in some cases" : `in this case: ${comment}`;
}

function attributeLabel(name: string, value: string): string | undefined {
  const phrase = stepPhrase("", "", { [name]: value });
  if (phrase.includes("[")) return undefined;
  return upperFirst(phrase.replace(value, spacedDuration));
}

function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
