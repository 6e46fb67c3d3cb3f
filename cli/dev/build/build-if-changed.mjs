import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const SOURCES = [
  "cli",
  "graders",
  "katas",
  "solutions",
  "spec",
  "templates",
  "package.json",
  "package-lock.json",
  "tsconfig.json",
  "tsconfig.build.json",
  // npm's list of the installed packages, some of which are bundled.
  "node_modules/.package-lock.json",
];
const NEVER_BUILT = /\.test\.ts$|^graders\/fixtures$|^cli\/dev\/(e2e|bench\/peers)$/;
const STAMP = "dist/build-stamp";

/**
 * Calls `build`, unless the sources and dist/ have the same content as after the last build that
 * succeeded. Returns whether dist/ is now up to date.
 * @type {(root: string, build: () => Promise<boolean>) => Promise<boolean>}
 */
export async function buildIfChanged(root, build) {
  // Hashed first, so that a file that is saved during this build causes another build.
  const sources = hashFiles(root, SOURCES);
  const stamp = () => `${sources} ${hashFiles(root, ["dist"])}\n`;
  const file = join(root, STAMP);
  if (existsSync(file) && readFileSync(file, "utf8") === stamp()) return true;
  if (!(await build())) return false;
  writeFileSync(file, stamp());
  return true;
}

/** @type {(root: string, paths: string[]) => string} */
function hashFiles(root, paths) {
  const hash = createHash("sha256");
  for (const file of paths.flatMap((path) => listFiles(root, path))) {
    hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  }
  return hash.digest("hex");
}

/** @type {(root: string, path: string) => string[]} */
function listFiles(root, path) {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (stats === undefined || path === STAMP || NEVER_BUILT.test(path)) return [];
  if (!stats.isDirectory()) return [path];
  const names = readdirSync(join(root, path)).toSorted();
  return names.flatMap((name) => listFiles(root, `${path}/${name}`));
}
