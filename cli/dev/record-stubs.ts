import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";
import { PACKAGE_ROOT } from "../../graders/files/package-root.ts";
import { replaceFile } from "../../graders/files/replace-file.ts";
import {
  codeOf,
  pythonNames,
  RELEASED_STUBS_FILE,
  releasedStubs,
} from "../../graders/fixtures/released-stubs.ts";
import { findKatas } from "../../graders/katas/catalog/catalog.ts";
import { readLevels } from "../../graders/katas/catalog/levels/read-levels.ts";
import { kataPaths } from "../../graders/katas/catalog/paths.ts";
import { offersPython, readPythonInterface } from "../../graders/katas/catalog/python-paths.ts";

/* `node dist/cli/dev/record-stubs.js [checkout]`: adds a release's stubs to those that must stay gradable. */
const [root = PACKAGE_ROOT] = process.argv.slice(2);
const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  version: string;
};
const { versions, stubs, pythonStubs } = releasedStubs();

const known = new Set(
  stubs.map(({ slug, source, methods }) => JSON.stringify([slug, source, methods])),
);
const added = findKatas(root).flatMap(({ chapter, slug }) => {
  const paths = kataPaths(root, chapter, slug);
  const source = codeOf(readFileSync(paths.stub, "utf8"));
  const methods = readLevels(paths).map((level) => level.methods);
  return known.has(JSON.stringify([slug, source, methods]))
    ? []
    : { slug, version, source, methods };
});

const knownInPython = new Set(pythonStubs.map(({ slug, names }) => JSON.stringify([slug, names])));
const addedInPython = findKatas(root).flatMap(({ chapter, slug }) => {
  const paths = kataPaths(root, chapter, slug);
  if (!offersPython(paths)) return [];
  const names = pythonNames(readPythonInterface(paths));
  return knownInPython.has(JSON.stringify([slug, names])) ? [] : { slug, version, names };
});

const all = {
  versions: [...new Set([...versions, version])],
  stubs: [...stubs, ...added],
  pythonStubs: [...pythonStubs, ...addedInPython],
};
replaceFile(RELEASED_STUBS_FILE, brotliCompressSync(JSON.stringify(all)));
process.stdout.write(
  `Recorded the new or changed stubs of ${version}: ${added.length} in TypeScript, ${addedInPython.length} in Python.\n`,
);
