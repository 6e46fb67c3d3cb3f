import { assumptionValues } from "../definition/assumption-values.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import type { System } from "../definition/system.ts";
import { calculate } from "../calculate/calculation.ts";
import { Plan } from "../calculate/plan.ts";
import { subjectFor } from "../judge/subject-for.ts";
import { type Worksheet, parseDesignFile } from "../document/parse-worksheet.ts";
import { type DesignParts, NO_DESIGN } from "../document/read-design-parts.ts";
import { TYPED_FORMAT, splitRow } from "../document/slots.ts";
import { boxTable } from "../render/box-table.ts";
import { type NumberedLine, numberLines } from "../text/numbered-line.ts";

const CHANGES_LINE_OFFSET = 1_000;

/** A sheet that has a design. */
export type DesignSheet = Worksheet & { readonly design: DesignParts };

/** The answer sheet, with the design as its file states it: without kata's sizes. */
export function unsizedAnswer(answerSheet: Worksheet, { answer }: DesignTask): DesignSheet {
  return { ...answerSheet, design: parseDesignFile(answer).design ?? NO_DESIGN };
}

/**
 * Lays an author's file over a sheet. Its boxes, requests and answers replace those of the same name. Its
 * jobs, data model and API replace all of them, if it has that section.
 */
export function withChanges(sheet: DesignSheet, text: string): DesignSheet {
  // A line must name one step, so those of the file come after the sheet's.
  const offset = sheet.front?.format === TYPED_FORMAT ? CHANGES_LINE_OFFSET : 0;
  const { design: own = NO_DESIGN, slots } = parseDesignFile("\n".repeat(offset) + text);
  const { boxes, requests, jobs, questions } = sheet.design;
  const merged = (
    old: readonly NumberedLine[],
    mine: readonly NumberedLine[],
    nameOf: (text: string) => string | undefined,
  ): NumberedLine[] => {
    const names = new Set(mine.map((it) => nameOf(it.text)));
    return [
      ...old.filter((it) => it.text.includes("shard key") || !names.has(nameOf(it.text))),
      ...mine,
    ];
  };
  return {
    ...sheet,
    slots: new Map([...sheet.slots, ...slots]),
    design: {
      boxes: merged(boxes, own.boxes, (row) => splitRow(row)?.[0]),
      requests: [
        ...requests.filter(({ name }) => !own.requests.some((it) => it.name === name)),
        ...own.requests,
      ],
      jobs: /^## Background jobs/m.test(text) ? own.jobs : jobs,
      questions: merged(questions, own.questions, (answer) => /\w+(?=:)/.exec(answer)?.[0]),
    },
  };
}

export function planOf(system: System, task: DesignTask, sheet: Worksheet): Plan {
  const subject = subjectFor(system, task, assumptionValues(system, {}));
  return new Plan(task, subject.format.read(subject, sheet), subject.amounts);
}

/** Fills in every size that is not stated. A wrong design must fail even with the best sizes. */
export function withSizes(system: System, task: DesignTask, sheet: DesignSheet): DesignSheet {
  const plan = planOf(system, task, sheet);
  if (plan.design.problems.length + plan.design.proposals.length > 0) return sheet;
  const boxes = numberLines(boxTable(calculate(plan)).join("\n"), sheet.design.boxes[0]?.line ?? 1);
  return { ...sheet, design: { ...sheet.design, boxes } };
}
