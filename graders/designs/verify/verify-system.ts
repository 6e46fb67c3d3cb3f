import { basename } from "node:path";
import { atVersion, checkWords } from "../../compat/worksheets.ts";
import { docsPage } from "../../katas/catalog/paths.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import type { Finding } from "../../model/finding.ts";
import type { Library } from "../../model/pack.ts";
import { DefinitionText } from "../definition/definition-text.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import { findSystems } from "../definition/find-systems.ts";
import { openSystem } from "../definition/open-system.ts";
import { folderOf, readDefinitionFile } from "../definition/read-definition-file.ts";
import { checkDefinition } from "../definition/read-system.ts";
import type { System } from "../definition/system.ts";
import { kataRows } from "../render/kata-rows.ts";
import { checkEstimates } from "./check-estimates.ts";
import { checkLead, checkReferences } from "./check-references.ts";
import { type Sensitivity, checkSensitivity } from "./check-sensitivity.ts";
import { checkTask, checkTeaching } from "./check-task.ts";
import type { Problem } from "./problem.ts";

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
  root: string,
  file: string,
  packs: Library["packs"] = [],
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
  const current = [...checkReferences(system), ...checkLead(system), ...checkEstimates(system)];
  const { design: task } = system;
  const ofTask = current.length > 0 || task === undefined ? current : checkTask(system, task);
  const broken = ofTask.length > 0 ? ofTask : checkEarlierVersions(system);
  // Grading against a broken definition proves nothing.
  const sensitivity: Sensitivity =
    broken.length > 0
      ? { problems: [], wrong: 0, stuffingShare: 0 }
      : checkSensitivity(system, folderOf(file), task === undefined ? [] : await otherTasks(slug));
  const problems = [
    ...broken,
    ...(await checkKatas({ root, packs }, system)),
    ...(task === undefined ? checkWords(system) : checkTeaching(system, task)),
    ...sensitivity.problems,
  ];
  return {
    system: slug,
    findings: problems.map(locate),
    estimates: Object.keys(system.estimates).length,
    wrongWorksheets: sensitivity.wrong,
    salad: sensitivity.stuffingShare,
  };
}

const OTHER_SYSTEMS = 3;

/** The tasks of the systems of ours that follow this one in the alphabet. */
async function otherTasks(slug: string): Promise<DesignTask[]> {
  const all = [...findSystems(PACKAGE_ROOT).keys()].filter((it) => it !== slug);
  const next = [...all.filter((it) => it > slug), ...all].slice(0, OTHER_SYSTEMS);
  const systems = await Promise.allSettled(next.map((it) => openSystem(PACKAGE_ROOT, it)));
  return systems.flatMap((it) => (it.status === "fulfilled" ? (it.value.design ?? []) : []));
}

const MAX_VERSIONS = 20;

/** Stored sheets are graded without the later parts, so no earlier part may depend on one. */
function checkEarlierVersions(system: System): Problem[] {
  const count = Math.min(system.version - 1, MAX_VERSIONS);
  return Array.from({ length: count }, (_, at) => atVersion(system, at + 1)).flatMap((earlier) =>
    [...checkReferences(earlier), ...checkEstimates(earlier)].map((problem) => ({
      ...problem,
      message: `In version ${earlier.version}: ${problem.message}`,
      fix: "Give it the same since as the part that it needs.",
    })),
  );
}

async function checkKatas(library: Library, system: System): Promise<Problem[]> {
  const available = await kataRows(library, system);
  return system.katas
    .filter((kata) => !available.includes(kata))
    .map(({ slug }) => ({
      check: "katas",
      place: ["katas", slug],
      message: `There is no kata "${slug}".`,
      fix: "Correct the slug, or remove the entry. A pack's kata needs --pack <folder>. See them all: kata list",
    }));
}
