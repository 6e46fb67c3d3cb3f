import { readFileSync } from "node:fs";
import { parseStatement } from "../../../../graders/katas/index.ts";
import { type Finding, type Kata, withoutControls } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import { findingLine } from "../../../workspace/packs/contents/contents-text.ts";

const MAX_LINES = 5;

/** Checks whose findings suggest wrong grades. They are listed first, with their own messages instead of a summary. */
const URGENT_CHECKS = [
  "alternatives-pass",
  "stub-fails",
  "wrongs-killed",
  "rules-covered",
  "types",
  "edits-fit",
];

interface Summary {
  readonly text: string;
  readonly covers: (finding: Finding, kata: Kata) => boolean;
}

/** One sentence for all the findings about an optional part, the most useful part first. */
const SUMMARIES: readonly Summary[] = [
  {
    text: "Add wrong answers and a second solution. They show that the spec catches bugs, and accepts other designs.",
    covers: ({ check }) =>
      ["enough-subjects", "required-mistakes", "unused-properties"].includes(check),
  },
  {
    text: "Try longer and odder inputs in the spec. It misses a bug that kata planted in your reference.",
    covers: ({ check }) => check === "stock-mistakes",
  },
  {
    text: "Add a budget. Without one, slow code gets full points.",
    covers: ({ check, file }, { paths }) => check === "files" && file === paths.bench,
  },
  {
    text: "Add hints to the task. Without them, kata hint has nothing to show.",
    covers: ({ check, file }) =>
      check === "statement" && parseStatement(readFileSync(file, "utf8")).hints.length === 0,
  },
  {
    text: "Write 3 to 6 example tests, which students run with kata test.",
    covers: ({ check }) => check === "examples",
  },
  {
    text: "Write NOTES.md, which explains your solution to those who have the full pack.",
    covers: ({ check, file }, { paths }) => check === "files" && file === paths.notes,
  },
];

/** For a kata that is not fully verified: says what the build has checked, and what to improve first. */
export function adviceText(
  ctx: CliContext,
  kata: Kata,
  findings: readonly Finding[],
  verifyCommand: string,
): string {
  if (findings.length === 0) return "";
  const rank = ({ check }: Finding): number =>
    URGENT_CHECKS.includes(check) ? URGENT_CHECKS.indexOf(check) : URGENT_CHECKS.length;
  const untimed = findings.filter(({ timing }) => timing === undefined);
  const [urgent, rest] = [
    untimed.filter((it) => URGENT_CHECKS.includes(it.check)).toSorted((a, b) => rank(a) - rank(b)),
    untimed.filter((it) => !URGENT_CHECKS.includes(it.check)),
  ];
  const line = (finding: Finding): string => `${findingLine(ctx.cwd, finding)}. ${finding.fix}`;
  const summaries = SUMMARIES.filter(({ covers }) => rest.some((it) => covers(it, kata)));
  const others = rest.filter((it) => !summaries.some(({ covers }) => covers(it, kata)));
  const lines = [
    ...firstOfEachCheck(urgent).map(line),
    ...summaries.map(({ text }) => text),
    ...(untimed.length < findings.length ? ["Some timings were not confirmed."] : []),
    ...firstOfEachCheck(others).map(line),
  ];
  const heading = `${kata.slug} is ready for students: the reference passes the spec, and the stub fails it. It is not fully verified. Advice:`;
  const paragraphs = [
    wrap(heading, ctx.columns),
    ...lines.slice(0, MAX_LINES).map((it) => `  - ${wrap(it, ctx.columns, "    ").trimStart()}`),
    `All advice: ${verifyCommand}`,
  ];
  return withoutControls(`${paragraphs.join("\n")}\n\n`);
}

function firstOfEachCheck(findings: readonly Finding[]): Finding[] {
  return findings.filter((it) => it === findings.find(({ check }) => check === it.check));
}
