import { join } from "node:path";
import type { Finding } from "../../../model/finding.ts";
import type { Blueprint } from "../../calculate/blueprint.ts";
import { isAfterFailure } from "../../design/branches.ts";
import { type Hop, isDurableWrite } from "../../design/design.ts";
import { PASS_MARK_PERCENT } from "../../review/points/pass-mark.ts";
import type { SheetFormat } from "../../review/verdict/sheet-format.ts";
import { subjectFor } from "../../review/verdict/subject-for.ts";
import { parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import { assumptionValues } from "../../task/assumption-values.ts";
import type { DesignTask } from "../../task/design-parts.ts";
import { editionForNewSheets } from "../../task/editions/task-in-edition.ts";
import { ANSWER_FILE, folderOf } from "../../task/read-definition-file.ts";
import type { System } from "../../task/system.ts";
import { createVariant } from "../../task/variant.ts";
import { blueprintOf, unsizedAnswer, withSizes } from "./design-file.ts";
import type { Formats } from "./formats.ts";
import { type Edit, oneLineEdits } from "./one-line-edits.ts";

const MAX_LISTED = 6;
/** The kinds of edits that can break a guarantee, most revealing first. Adding a wait cannot, so it is not listed. */
const KINDS: readonly Edit["kind"][] = [
  "attribute",
  "drop",
  "split",
  "early-reply",
  "no-wait",
  "swap",
];
const FIX =
  "If such a design breaks a promise of your task, state that promise in the definition, such as with mustFollow, once, contested, order or waitsFor. If it is sound, there is nothing to do.";

/** Remarks on the first few one-line edits of an answer that kata neither refuses, asks about nor takes points for. */
export function passingEdits(
  file: string,
  system: System,
  task: DesignTask,
  format: SheetFormat,
  formats: Formats,
): Finding[] {
  const edition = editionForNewSheets(task, format);
  const subject = subjectFor(system, task, assumptionValues(system), format, edition);
  const variant = createVariant(system);
  const model = parseWorksheet(
    formats.render({ variant, audience: "answers", prefix: "decimal", hints: false, katas: [] }),
  );
  const passes = (answer: string): boolean => {
    const sheet = withSizes(subject, unsizedAnswer(model, { ...task, answer }));
    const options = { hints: false, threshold: PASS_MARK_PERCENT };
    const { reached, design } = formats.grade(system, sheet, options);
    return reached && design?.checks.every(({ faults }) => faults.length === 0) === true;
  };
  const blueprint = blueprintOf(subject, unsizedAnswer(model, task));
  const edits = oneLineEdits(task.answer).filter((edit) => matters(blueprint, edit));
  const passing: Edit[] = [];
  for (const kind of KINDS) {
    for (const edit of edits.filter((it) => it.kind === kind)) {
      const isListed = passing.some(({ line }) => line === edit.line);
      if (passing.length < MAX_LISTED && !isListed && passes(edit.text)) passing.push(edit);
    }
  }
  const answerFile = join(folderOf(file), ANSWER_FILE);
  return passing
    .toSorted((a, b) => a.line - b.line)
    .map(({ line, change }) => ({
      check: "edits",
      file: answerFile,
      line,
      message: `The answer still passes if ${change}.`,
      fix: FIX,
    }));
}

/** Whether an edit changes what a request achieves. A cache's fill, and the handling of a failure, are no part of that. */
function matters(blueprint: Blueprint, { kind, line }: Edit): boolean {
  if (kind === "attribute") return true;
  const isLasting = (hop: Hop): boolean =>
    hop.from.kind !== "client" && (isDurableWrite(hop) || hop.verb === "call");
  for (const { task, hops } of blueprint.routes) {
    const steps = hops.filter((hop) => hop.line === line && !isAfterFailure(hop, hops));
    if (kind === "drop") {
      if (steps.some(({ verb, branch }) => verb !== "ack" && branch === "always")) return true;
    } else if (task !== undefined && steps.some(isLasting)) {
      if (kind !== "swap" || hops.some((hop) => hop.line === line + 1 && isLasting(hop)))
        return true;
    }
  }
  return false;
}
