import { basename, join } from "node:path";
import { docsPage } from "../../files/docs-page.ts";
import type { Finding } from "../../model/finding.ts";
import { DefinitionText } from "../definition/definition-text.ts";
import {
  folderOf,
  readDefinitionFile,
  readWalkThroughFile,
  WALK_THROUGH_FILE,
} from "../definition/read-definition-file.ts";
import { unfilledFigures } from "../figures/definition-figures.ts";
import { checkDefinition } from "../load/read-system.ts";
import type { System } from "../definition/system.ts";
import { checkEssentials } from "./check-essentials.ts";
import { checkEstimates } from "./check-estimates.ts";
import { checkInterview } from "./check-interview.ts";
import { checkKatas, type KnownKatas } from "./check-katas.ts";
import { checkLead, checkReferences } from "./check-references.ts";
import { checkSensitivity } from "./check-sensitivity.ts";
import { checkWalkThrough, type HasLesson } from "./check-walk-through.ts";
import type { Problem } from "./problem.ts";
import type { Formats, Sensitivity } from "./formats.ts";

export interface SystemVerification {
  readonly system: string;
  readonly findings: readonly Finding[];
  readonly estimates: number;
  readonly wrongWorksheets: number;
  /** Share of the coverage points that a list of all keywords earns. */
  readonly salad: number;
}

/** Checks that a definition is consistent and that grading against it catches wrong answers. */
export async function verifySystem(
  file: string,
  formats: Formats,
  katas: KnownKatas,
  hasLesson: HasLesson,
): Promise<SystemVerification> {
  const text = new DefinitionText(readDefinitionFile(file));
  const slug = basename(file, ".json");
  const locate = ({ place, ...problem }: Problem): Finding => ({
    ...problem,
    file,
    line: text.lineOf(place),
  });
  const system = checkDefinition(file, text);
  if (Array.isArray(system)) {
    const fix = `The fields are explained in ${docsPage("reference/worksheet-format.md")}`;
    const findings = system.map((problem) => ({ check: "schema", file, ...problem, fix }));
    return { system: slug, estimates: 0, wrongWorksheets: 0, salad: 0, findings };
  }
  const current = [
    ...checkReferences(system),
    ...checkLead(system),
    ...checkInterview(system),
    ...checkEssentials(system),
    ...checkEstimates(system),
  ];
  const checks = formats.checksOf(system);
  const ofTask = current.length > 0 ? current : checks.checkTask();
  const broken = ofTask.length > 0 ? ofTask : checkEarlierVersions(system, formats);
  // Grading against a broken definition proves nothing.
  const sensitivity: Sensitivity =
    broken.length > 0
      ? { problems: [], wrong: 0, stuffingShare: 0 }
      : await checkSensitivity(system, folderOf(file), formats);
  const problems = [
    ...broken,
    ...checkKatas(system, katas),
    ...checks.checkTexts(),
    ...checkFigures(system),
    ...sensitivity.problems,
  ];
  // A walk-through ends at the answer, and would only repeat its faults.
  const script =
    [...broken, ...sensitivity.problems].length > 0 ? undefined : readWalkThroughFile(file);
  const ofWalkThrough =
    script === undefined ? [] : checkWalkThrough(script, system, formats.renderBlank, hasLesson);
  return {
    system: slug,
    findings: [
      ...problems.map(locate),
      ...ofWalkThrough.map((problem) => ({
        ...problem,
        check: "walk-through",
        file: join(folderOf(file), WALK_THROUGH_FILE),
        fix: `See ${docsPage("authoring/writing-a-walk-through.md")}`,
      })),
    ],
    estimates: Object.keys(system.estimates).length,
    wrongWorksheets: sensitivity.wrong,
    salad: sensitivity.stuffingShare,
  };
}

const MAX_VERSIONS = 20;

/** Stored sheets are graded without the later parts, so no earlier part may depend on one. */
function checkEarlierVersions(system: System, formats: Formats): Problem[] {
  const count = Math.min(system.version - 1, MAX_VERSIONS);
  return Array.from({ length: count }, (_, at) => formats.atVersion(system, at + 1)).flatMap(
    (earlier) =>
      [...checkReferences(earlier), ...checkEstimates(earlier)].map((problem) => ({
        ...problem,
        message: `In version ${earlier.version}: ${problem.message}`,
        fix: "Give it the same since as the part that it needs.",
      })),
  );
}

/** Before the second edition, double braces were only text. */
function checkFigures(system: System): Problem[] {
  const figures = (system.design?.edition ?? 1) > 1 ? unfilledFigures(system) : [];
  return figures.map(({ figure, place }) => ({
    check: "figures",
    place,
    message:
      place[1] === "answer"
        ? `${figure} in answer.md cannot be computed.`
        : `${figure} cannot be computed.`,
    fix: `See ${docsPage("reference/figures.md")}`,
  }));
}
