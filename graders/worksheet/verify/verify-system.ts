import { basename, dirname, join } from "node:path";
import type { Finding } from "../../model/finding.ts";
import { atVersion } from "../definition/at-version.ts";
import { DefinitionText } from "../definition/definition-text.ts";
import { checkDefinition } from "../definition/load-system.ts";
import { readDefinitionFile } from "../definition/read-definition-file.ts";
import type { System } from "../definition/system.ts";
import { kataRows } from "../render/kata-rows.ts";
import { checkFigures } from "./check-figures.ts";
import { checkReferences } from "./check-references.ts";
import { type Sensitivity, checkSensitivity } from "./check-sensitivity.ts";
import { checkWords } from "./check-words.ts";
import type { Fault } from "./fault.ts";

export interface SystemVerification {
  readonly system: string;
  readonly findings: readonly Finding[];
  readonly estimates: number;
  readonly wrongWorksheets: number;
  /** Share of the coverage points that a list of all keywords earns. */
  readonly salad: number;
}

/** Checks that a definition is whole and that grading by it notices wrong answers. */
export async function verifySystem(root: string, file: string): Promise<SystemVerification> {
  const text = new DefinitionText(readDefinitionFile(file));
  const slug = basename(file, ".json");
  const locate = ({ place, ...fault }: Fault): Finding => ({
    ...fault,
    file,
    line: text.lineOf(place),
  });
  const system = checkDefinition(slug, text);
  if (Array.isArray(system)) {
    const fix = "The fields are explained in docs/writing-a-worksheet.md.";
    const findings = system.map((problem) => ({ check: "schema", file, ...problem, fix }));
    return { system: slug, estimates: 0, wrongWorksheets: 0, salad: 0, findings };
  }
  const current = [...checkReferences(system), ...checkFigures(system)];
  const broken = current.length > 0 ? current : checkEarlierVersions(system);
  // Worksheets of a definition that is not whole prove nothing.
  const sensitivity: Sensitivity =
    broken.length > 0
      ? { faults: [], wrong: 0, stuffingShare: 0 }
      : checkSensitivity(system, join(dirname(file), slug, "wrong"));
  const faults = [
    ...broken,
    ...(await checkKatas(root, system)),
    ...checkWords(system),
    ...sensitivity.faults,
  ];
  return {
    system: slug,
    findings: faults.map(locate),
    estimates: Object.keys(system.estimates).length,
    wrongWorksheets: sensitivity.wrong,
    salad: sensitivity.stuffingShare,
  };
}

const MOST_VERSIONS = 20;

/** Stored sheets are graded without the later parts, so no earlier part may need one of those. */
function checkEarlierVersions(system: System): Fault[] {
  const count = Math.min(system.version - 1, MOST_VERSIONS);
  return Array.from({ length: count }, (_, at) => atVersion(system, at + 1)).flatMap((earlier) =>
    [...checkReferences(earlier), ...checkFigures(earlier)].map((fault) => ({
      ...fault,
      message: `In version ${earlier.version}: ${fault.message}`,
      fix: "Give it the same since as the part that it needs.",
    })),
  );
}

async function checkKatas(root: string, system: System): Promise<Fault[]> {
  const rows = await kataRows({ root }, system);
  return rows
    .filter(({ state }) => state === "unknown")
    .map(({ slug }) => ({
      check: "katas",
      place: ["katas", slug],
      message: `There is no kata "${slug}", and none is planned.`,
      fix: "Correct the slug. See them all: kata list",
    }));
}
