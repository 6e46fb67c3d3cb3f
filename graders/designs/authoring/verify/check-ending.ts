import { hasChoices } from "../../model/open-question.ts";
import { splitRow } from "../../syntax/document/slots.ts";
import { boxesIn } from "../../walk-through/draft.ts";
import type { Play } from "../../walk-through/play-script.ts";
import type { ScriptProblem } from "../../walk-through/script.ts";
import { findingsText, LEFT_OPEN } from "./check-outcomes.ts";

const LEVELS = ["Mid-level", "Senior", "Staff"];

/** Checks that a walk-through ends at the reference design of the core requests, and names a product for each store. */
export function checkEnding({ ours, ending, expectations }: Play): ScriptProblem[] {
  const { section, judged } = ending;
  const { draft, subject, board, verdict } = judged;
  const differing = [
    ...[...draft.diagrams].filter(([name, steps]) => !isSame(steps, ours.diagrams.get(name))),
    ...[...draft.tables].filter(([name, table]) => table !== ours.tables.get(name)),
  ].map(([name]) => name);
  const otherBoxes = boxesIn(draft).filter((name) =>
    (["kind", "shard key", "regions"] as const).some(
      (column) => (draft.boxes.get(name)?.[column] ?? "") !== ours.boxes.get(name)?.[column],
    ),
  );
  const undrawn = (subject.task.coreRequests ?? []).filter((id) => !draft.diagrams.has(id));
  const findings = judged.findings.filter(({ rule }) => !LEFT_OPEN.includes(rule));
  const named = section.prose.split("\n").flatMap((it) => splitRow(it)?.[0]?.split(/, */) ?? []);
  const withoutProduct = board.boxes
    .filter((box) => ["store", "broker"].includes(box.capacity.role))
    .map(({ name }) => name)
    .filter((name) => !named.includes(name));
  const messages = [
    listed("The last design differs from answer.md in:", [...differing, ...otherBoxes]),
    listed("The last design lacks these core requests:", undrawn),
    findings.length > 0 && `The last design still has findings: ${findingsText(findings)}`,
    listed(
      "The last design leaves questions open, by these rules:",
      verdict.questions
        .filter(hasChoices)
        .map(({ rule }) => rule)
        .filter((rule) => !LEFT_OPEN.includes(rule)),
    ),
    listed("The ending needs a table that names a real product for:", withoutProduct),
  ];
  const levels = LEVELS.filter((level) => !expectations.prose.includes(`**${level}`));
  const ofLevels = listed("Say what is expected at these seniorities, each in bold:", levels);
  return [
    ...messages.flatMap((message) => (message === false ? [] : { line: section.line, message })),
    ...(ofLevels === false ? [] : [{ line: expectations.line, message: ofLevels }]),
  ];
}

function isSame(steps: readonly string[], ours: readonly string[] | undefined): boolean {
  return steps.join("\n") === ours?.join("\n");
}

function listed(message: string, names: readonly string[]): string | false {
  return names.length > 0 && `${message} ${names.join(", ")}.`;
}
