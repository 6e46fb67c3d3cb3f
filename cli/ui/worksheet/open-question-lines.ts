import {
  type DesignVerdict,
  type OpenQuestion,
  statementOf,
} from "../../../graders/designs/index.ts";
import type { ReportLine } from "./report-line.ts";

/** Each line in English, with the exact line that kata proposes for it. */
export function proposalLines({ questions }: DesignVerdict): ReportLine[] {
  return questions
    .filter(({ kind }) => kind === "proposal")
    .map((question) => {
      const [proposed, ...others] = question.choices;
      const exact = proposed?.edits.flatMap(({ text }) => text.split("\n")) ?? [];
      const alternatives = others.map(
        ({ answer, meaning }) => `\`${answer}\`${meaning && ` (${meaning})`}`,
      );
      return {
        mark: "warning",
        text: `${placeOf(question)}: ${statementOf(question)}`,
        code: exact.map((line) => line.trim()),
        more:
          others.length === 0 || others.length > MAX_ALTERNATIVES
            ? ""
            : `Or: ${alternatives.join(", ")}`,
      };
    });
}

const MAX_ALTERNATIVES = 5;

/** Each question with its answers, and the line with a gap where the answer goes. */
export function ruleQuestionLines({ questions }: DesignVerdict): ReportLine[] {
  return questions
    .filter(({ kind }) => kind === "rule")
    .map((question) => {
      const { answer: first = "", edits = [] } = question.choices[0] ?? {};
      const gap = new RegExp(`\\b${first}(?=[,\\]]| \\[)`);
      return {
        mark: "warning",
        text: `${placeOf(question)}: ${statementOf(question)}`,
        steps: question.choices.map(
          ({ answer, meaning }) => `${answer}${meaning && ` · ${meaning}`}`,
        ),
        code: [
          ...new Set(
            edits.map(({ text }) => text.trim().replace(gap, first.replace(/[^=]*$/, "…"))),
          ),
        ],
      };
    });
}

export function placeOf({ lines }: OpenQuestion): string {
  return `${lines.length === 1 ? "line" : "lines"} ${lines.join(", ")}`;
}
