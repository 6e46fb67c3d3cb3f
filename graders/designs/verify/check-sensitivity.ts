import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { NO_DESIGN } from "../document/read-design-parts.ts";
import type { Place } from "../definition/definition-text.ts";
import { readDefinitionFile } from "../definition/read-definition-file.ts";
import type { System } from "../definition/system.ts";
import { createVariant } from "../definition/variant.ts";
import { parseWorksheet } from "../document/parse-worksheet.ts";
import type { WorksheetReport } from "../grading/worksheet-report.ts";
import type { Audience } from "../render/render-sheet.ts";
import { checkModel } from "./check-model.ts";
import { type GeneratedSlip, generateSlips } from "./generate-slips.ts";
import { lostPoints, placeOfPoint } from "./lost-points.ts";
import type { Problem } from "./problem.ts";
import { applySlip, readWrongWorksheet } from "./wrong-worksheet.ts";
import { PASS_MARK_PERCENT } from "../grading/pass-mark.ts";
import { withTexts } from "../messages/with-texts.ts";
import type { Formats, Sensitivity, Trial } from "./formats.ts";

/**
 * A definition must give the model answer every automatically graded point, and a blank worksheet
 * none. Each wrong worksheet, generated or stored, must lose the points for its slip.
 */
export async function checkSensitivity(
  definition: System,
  folder: string,
  formats: Formats,
): Promise<Sensitivity> {
  // A slip in an optional estimate must be noticed too, so here all of them earn points.
  const task = definition.design && { ...definition.design, leadEstimates: undefined };
  const system = { ...definition, design: task };
  const variant = createVariant(system);
  const render = (audience: Audience): string =>
    formats.render({ variant, audience, prefix: "decimal", hints: false, katas: [] });
  const grade: Trial["grade"] = (sheet, hints = true) =>
    formats.grade(system, sheet, { hints, threshold: PASS_MARK_PERCENT });
  const [modelText, blank] = [render("answers"), render("candidate")];
  const model = parseWorksheet(modelText);
  const report = grade(model);
  // Every other design is the answer with changes, and would only repeat its fault.
  if (report.design?.isComputed === false)
    return { problems: checkModel(system, report), wrong: 0, stuffingShare: 0 };
  const others = await formats.checksOf(system).tryAnswers({ folder, model, blank, grade });
  const generated = generateSlips(variant, model);
  const wrongFolder = join(folder, "wrong");
  const files = existsSync(wrongFolder)
    ? readdirSync(wrongFolder).filter((name) => name.endsWith(".md"))
    : [];
  return {
    problems: [
      ...checkModel(system, report),
      ...checkBlank(grade(parseWorksheet(blank))),
      ...others.problems,
      ...generated.flatMap((slip) => checkGenerated(grade, slip)),
      ...files.toSorted().flatMap((name) => {
        const text = readDefinitionFile(join(wrongFolder, name), system.slug);
        return checkStored(grade, modelText, text, name);
      }),
    ],
    wrong: generated.length + files.length + others.wrong,
    stuffingShare: others.stuffingShare,
  };
}

function checkBlank(report: WorksheetReport): Problem[] {
  const points = report.computed.points + report.matched.points + (report.hints?.points ?? 0);
  if (points === 0) return [];
  const message = `A blank worksheet earns ${points} points.`;
  return [{ check: "blank", place: [], message, fix: "Report this: it is a bug in the grader." }];
}

const FIX_BY_PART: Readonly<Record<string, string>> = {
  estimates: "Narrow its tolerance.",
  dataModel: "Another entity's table is taken for it: remove the synonym that they share.",
  api: "Another operation's line is taken for it: move the noun that they share to objects.",
  flows:
    "Name its components for what they do in this system, and keep general terms out of words.",
};

export function checkGenerated(
  grade: Trial["grade"],
  { slip, loses, worksheet }: GeneratedSlip,
): Problem[] {
  // These slips are outside the design, which takes longest to judge.
  const { design } = worksheet;
  const lost = lostPoints(grade({ ...worksheet, ...(design && { design: NO_DESIGN }) }, false));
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

function checkStored(grade: Trial["grade"], model: string, text: string, name: string): Problem[] {
  const stored = readWrongWorksheet(text);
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
  const report = grade(parseWorksheet(applied.text));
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
