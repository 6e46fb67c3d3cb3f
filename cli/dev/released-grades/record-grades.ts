import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { openSystem } from "../../../graders/designs/authoring/open/open-system.ts";
import { findSystems } from "../../../graders/designs/task/find-systems.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { replaceFile } from "../../../graders/files/replace-file.ts";
import {
  formatRecord,
  type GradedSheet,
  gradeOf,
  recordFile,
  RELEASED_GRADES_FOLDER,
} from "../../../graders/fixtures/released-grades.ts";
import { sheetsToRecord } from "./sheets-to-record.ts";

/* `node dist/cli/dev/released-grades/record-grades.js`: records this release's designs and their grades. */
const { version } = JSON.parse(readFileSync(join(PACKAGE_ROOT, "package.json"), "utf8")) as {
  version: string;
};
const folder = join(RELEASED_GRADES_FOLDER, version);
if (existsSync(folder))
  throw new Error(`${folder} exists. Raise the version, or delete an unreleased version's folder.`);
mkdirSync(folder, { recursive: true });

for (const slug of findSystems(PACKAGE_ROOT).keys()) {
  const system = await openSystem(PACKAGE_ROOT, slug);
  const sheets: GradedSheet[] = [];
  for (const [name, text] of sheetsToRecord(system)) {
    const grade = gradeOf(system, text);
    if (!grade.passes && !name.startsWith("wrong-designs/"))
      throw new Error(`${slug}: ${name} fails as a sheet. ${grade.findings.join(", ")}`);
    sheets.push({ name, text, ...grade });
  }
  replaceFile(recordFile(version, slug), formatRecord(sheets));
}
process.stdout.write(`Recorded the grades of ${version} in ${folder}.\n`);
