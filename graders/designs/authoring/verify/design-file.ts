import { Blueprint } from "../../calculate/blueprint.ts";
import { calculate } from "../../calculate/calculation.ts";
import { boxSection } from "../../render/box-table.ts";
import type { Subject } from "../../judge/verdict/subject.ts";
import { parseDesignFile, type Worksheet } from "../../syntax/document/parse-worksheet.ts";
import type { DesignParts } from "../../syntax/document/read-design-parts.ts";
import { splitRow } from "../../syntax/document/slots.ts";
import type { DesignTask } from "../../problem/design-parts.ts";
import { type NumberedLine, numberLines } from "../../text/numbered-line.ts";
import { policiesIn, settingsIn } from "../../syntax/drawing/read-policy.ts";
import { readDesign } from "../../resolve/read-design.ts";

/** Added to the line numbers of an author's design file, to keep them apart from the answer's. */
export const CHANGES_LINE_OFFSET = 1_000;

export type DesignSheet = Worksheet & { readonly design: DesignParts };

/** The answer worksheet with the design exactly as `answer.md` has it, before kata fills in sizes. */
export function unsizedAnswer(answerSheet: Worksheet, { answer }: DesignTask): DesignSheet {
  return { ...answerSheet, design: parseDesignFile(answer).design };
}

/**
 * Merges an author's design file into a worksheet. The file's components, requests and answers replace those of the
 * same name. Its jobs, data model and API sections, if present, each replace the whole section. Its `let` and
 * `start:` lines come last, so they override the worksheet's.
 */
export function withChanges(sheet: DesignSheet, text: string): DesignSheet {
  const { design: own, slots } = parseDesignFile("\n".repeat(CHANGES_LINE_OFFSET) + text);
  const { boxes, requests, jobs, questions } = sheet.design;
  const merged = (
    old: readonly NumberedLine[],
    mine: readonly NumberedLine[],
    nameOf: (text: string) => string | undefined,
  ): NumberedLine[] => {
    const names = new Set(mine.map((it) => nameOf(it.text)));
    return [
      ...old.filter((it) => /(?:shard|partition) key/.test(it.text) || !names.has(nameOf(it.text))),
      ...mine,
    ];
  };
  const stated = policiesIn(own).length > 0 ? [] : policiesIn(sheet.design);
  const policy = stated
    .slice(0, 1)
    .map(({ line }) => ({ line, text: `policy: ${settingsIn(stated)}` }));
  return {
    ...sheet,
    slots: new Map([...sheet.slots, ...slots]),
    design: {
      boxes:
        own.boxes.length === 0
          ? boxes
          : [...merged(boxes, own.boxes, (row) => splitRow(row)?.[0]), ...policy],
      policy: own.policy ?? sheet.design.policy ?? [],
      setup: [...(sheet.design.setup ?? []), ...(own.setup ?? [])],
      requests: [
        ...requests.filter(({ name }) => !own.requests.some((it) => it.name === name)),
        ...own.requests,
      ],
      jobs: /^## Background jobs/m.test(text) ? own.jobs : jobs,
      questions: merged(questions, own.questions, (answer) => /\w+(?=:)/.exec(answer)?.[0]),
    },
  };
}

export function blueprintOf(subject: Subject, sheet: Worksheet): Blueprint {
  return new Blueprint(subject, readDesign(subject, sheet));
}

/** Fills in every size that is not stated, so that a wrong design is shown to fail even with the best sizes. */
export function withSizes(subject: Subject, sheet: DesignSheet): DesignSheet {
  const blueprint = blueprintOf(subject, sheet);
  if (blueprint.design.problems.length + blueprint.design.proposals.length > 0) return sheet;
  const boxes = numberLines(
    boxSection(calculate(blueprint)).join("\n"),
    sheet.design.boxes[0]?.line ?? 1,
  );
  return { ...sheet, design: { ...sheet.design, boxes } };
}
