import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { keywordStuffing } from "../../compat/worksheets.ts";
import type { Place } from "../definition/definition-text.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import { readDefinitionFile } from "../definition/read-definition-file.ts";
import type { System } from "../definition/system.ts";
import { createVariant } from "../definition/variant.ts";
import { type Worksheet, parseWorksheet } from "../document/parse-worksheet.ts";
import { NO_DESIGN } from "../document/read-design-parts.ts";
import { gradeWorksheet } from "../grading/grade-worksheet.ts";
import type { WorksheetReport } from "../grading/worksheet-report.ts";
import { type Audience, renderMarkdown } from "../render/render-markdown.ts";
import { checkDesigns } from "./check-designs.ts";
import { checkModel } from "./check-model.ts";
import { type GeneratedSlip, generateSlips } from "./generate-slips.ts";
import { lostPoints, placeOfPoint } from "./lost-points.ts";
import type { Problem } from "./problem.ts";
import { applySlip, readWrongWorksheet } from "./wrong-worksheet.ts";
import { PASS_MARK_PERCENT } from "../grading/pass-mark.ts";
import { withTexts } from "../messages/with-texts.ts";

/** The largest share of the coverage points that keyword stuffing may earn. */
const MAX_STUFFING_SHARE = 0.25;

export interface Sensitivity {
  readonly problems: readonly Problem[];
  /** The number of wrong worksheets tried. */
  readonly wrong: number;
  /** Share of the coverage points that keyword stuffing earned. */
  readonly stuffingShare: number;
}

/**
 * A definition must give the model answer every automatically graded point, a blank worksheet none,
 * and keyword stuffing very few. Each wrong worksheet, generated or stored, must lose the points
 * for its slip.
 */
export function checkSensitivity(
  definition: System,
  folder: string,
  others: readonly DesignTask[],
): Sensitivity {
  // A slip in an optional estimate must be noticed too, so here all of them earn points.
  const task = definition.design && { ...definition.design, leadEstimates: undefined };
  const system = { ...definition, design: task };
  const wrongFolder = join(folder, "wrong");
  const model = render(system, "answers");
  const blank = render(system, "candidate");
  const report = grade(system, parseWorksheet(model));
  // Every other design is the answer with changes, and would only repeat its fault.
  if (report.design?.isComputed === false)
    return { problems: checkModel(system, report), wrong: 0, stuffingShare: 0 };
  const stuffed =
    task === undefined ? grade(system, parseWorksheet(keywordStuffing(blank, system))).hints : null;
  const designs =
    task === undefined
      ? { problems: [], wrong: 0 }
      : checkDesigns({ system, task, folder, others }, parseWorksheet(model));
  const stuffingShare = stuffed === null ? 0 : stuffed.points / stuffed.of;
  const generated = generateSlips(createVariant(system), parseWorksheet(model));
  const files = existsSync(wrongFolder)
    ? readdirSync(wrongFolder).filter((name) => name.endsWith(".md"))
    : [];
  return {
    problems: [
      ...checkModel(system, report),
      ...checkBlank(grade(system, parseWorksheet(blank))),
      ...checkStuffing(stuffingShare),
      ...designs.problems,
      ...generated.flatMap((slip) => checkGenerated(system, slip)),
      ...files
        .toSorted()
        .flatMap((name) => checkStored(system, model, join(wrongFolder, name), name)),
    ],
    wrong: generated.length + files.length + designs.wrong,
    stuffingShare,
  };
}

function render(system: System, audience: Audience): string {
  const variant = createVariant(system);
  return renderMarkdown({ variant, audience, prefix: "decimal", hints: false, katas: [] });
}

function grade(system: System, worksheet: Worksheet, hints = true): WorksheetReport {
  return gradeWorksheet(system, worksheet, { hints, threshold: PASS_MARK_PERCENT });
}

function checkBlank(report: WorksheetReport): Problem[] {
  const points = report.computed.points + report.matched.points + (report.hints?.points ?? 0);
  if (points === 0) return [];
  const message = `A blank worksheet earns ${points} points.`;
  return [{ check: "blank", place: [], message, fix: "Report this: it is a bug in the grader." }];
}

function checkStuffing(share: number): Problem[] {
  if (share <= MAX_STUFFING_SHARE) return [];
  const message = `A list of all keywords earns ${Math.round(share * 100)} % of the coverage points, more than ${MAX_STUFFING_SHARE * 100} %.`;
  return [
    {
      check: "salad",
      place: ["requirements"],
      message,
      fix: "Give each concept at least two terms.",
    },
  ];
}

const FIX_BY_PART: Readonly<Record<string, string>> = {
  estimates: "Narrow its tolerance.",
  dataModel: "Another entity's table is taken for it: remove the synonym that they share.",
  api: "Another operation's line is taken for it: move the noun that they share to objects.",
  flows:
    "Name its components for what they do in this system, and keep general terms out of words.",
};

function checkGenerated(system: System, { slip, loses, worksheet }: GeneratedSlip): Problem[] {
  // These slips are outside the design, which takes longest to judge.
  const { design } = worksheet;
  const lost = lostPoints(
    grade(system, { ...worksheet, ...(design && { design: NO_DESIGN }) }, false),
  );
  return loses
    .filter((point) => !lost.includes(point))
    .map((point) =>
      wrong(
        `A worksheet with ${slip} keeps ${point}.`,
        FIX_BY_PART[point.split(".")[0] ?? ""] ?? "",
        placeOfPoint(point),
      ),
    );
}

function checkStored(system: System, model: string, file: string, name: string): Problem[] {
  const stored = readWrongWorksheet(readDefinitionFile(file, system.slug));
  if (typeof stored === "string")
    return [wrong(`wrong/${name}: ${stored}.`, "See the others for the form.")];
  const applied = applySlip(model, stored);
  if (typeof applied === "string") {
    return [
      wrong(
        `wrong/${name} does not fit the model answer: ${applied}.`,
        "Rewrite it for the current definition, or delete it.",
      ),
    ];
  }
  const report = grade(system, parseWorksheet(applied.text));
  const lost = lostPoints(report);
  const { slip, loses, says } = stored;
  const isReported =
    says === undefined ||
    JSON.stringify(report, withTexts).toLowerCase().includes(says.toLowerCase());
  return [
    ...loses
      .filter((point) => !lost.includes(point))
      .map((point) =>
        wrong(
          `wrong/${name} (${slip}) keeps ${point}.`,
          "Sharpen the definition, or correct what it loses.",
          placeOfPoint(point),
        ),
      ),
    ...lost
      // A slip in a table or an operation may break the design too.
      .filter((point) => !loses.includes(point) && !point.startsWith("design."))
      .map((point) =>
        wrong(
          `wrong/${name} (${slip}) also loses ${point}.`,
          "Make it one slip, or name the point.",
          placeOfPoint(point),
        ),
      ),
    ...(isReported
      ? []
      : [
          wrong(
            `The report on wrong/${name} does not say "${says}".`,
            "Sharpen the definition, or correct what it says.",
          ),
        ]),
  ];
}

function wrong(message: string, fix: string, place: Place = []): Problem {
  return { check: "wrong", place, message, fix };
}
