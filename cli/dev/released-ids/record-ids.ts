import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Worksheets from "../../../graders/worksheets/index.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { replaceFile } from "../../../graders/files/replace-file.ts";
import { readIds, RELEASED_FILE } from "./id-files.ts";
import { type Engine, listIds } from "./list-ids.ts";

/*
 * `node dist/cli/dev/released-ids/record-ids.js [built checkout]`: adds a release's IDs to those that
 * must not disappear. The release's own code computes them.
 */
const MODULES = [
  "designs/index.js",
  "fixtures/sample-diagnostics.js",
  "study/index.js",
  "study/drills/follow-ups/follow-up-cards.js",
  "worksheets/index.js",
];
const HEADER =
  "# Written by record-ids.ts. Do not edit: list an ID that you remove in retired.txt.";

const root = resolve(process.argv[2] ?? PACKAGE_ROOT);
const release = {} as Omit<Engine, "stagesOf"> & Pick<typeof Worksheets, "openWalkThrough">;
for (const name of MODULES)
  Object.assign(release, await import(pathToFileURL(join(root, "dist/graders", name)).href));

const stagesOf: Engine["stagesOf"] = (workspace, system) => {
  const stages = release.openWalkThrough(workspace, system)?.stages ?? [];
  return stages.map(({ id, fixes }) => ({ id, fixes: fixes.map((fix) => fix.id) }));
};
const known = readIds(RELEASED_FILE);
const all = new Set([...known, ...(await listIds({ ...release, stagesOf }, root, root))]);
replaceFile(RELEASED_FILE, `${[HEADER, ...[...all].toSorted()].join("\n")}\n`);
process.stdout.write(`Added ${all.size - known.length} IDs.\n`);
