import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";
import { PACKAGE_ROOT } from "../../graders/files/package-root.ts";
import { replaceFile } from "../../graders/files/replace-file.ts";
import {
  codeOf,
  RELEASED_STUBS_FILE,
  releasedStubs,
} from "../../graders/fixtures/released-stubs.ts";
import { findKatas } from "../../graders/katas/catalog/catalog.ts";
import { readLevels } from "../../graders/katas/catalog/levels/read-levels.ts";
import { kataPaths } from "../../graders/katas/catalog/paths.ts";

/* `node dist/cli/dev/record-stubs.js [checkout]`: adds a release's stubs to those that must stay gradable. */
const [root = PACKAGE_ROOT] = process.argv.slice(2);
const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  version: string;
};
const { versions, stubs } = releasedStubs();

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

const all = { versions: [...new Set([...versions, version])], stubs: [...stubs, ...added] };
replaceFile(RELEASED_STUBS_FILE, brotliCompressSync(JSON.stringify(all)));
process.stdout.write(`Recorded ${added.length} new or changed stubs of ${version}.\n`);
