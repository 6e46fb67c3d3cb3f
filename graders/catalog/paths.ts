import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { KataPaths } from "../model/kata.ts";
import type { Pack } from "../model/pack.ts";
import { canonicalPath } from "./canonical-path.ts";

/** THE layout: slug and chapter to every path. Nobody else joins paths into katas/, solutions/ or spec/. */

/** The folder that holds katas/, solutions/ and spec/: this package, wherever it is installed. */
export const PACKAGE_ROOT: string = findPackageRoot();

function findPackageRoot(): string {
  let dir = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(dir, "package.json"))) dir = dirname(dir);
  return canonicalPath(dir);
}

/**
 * A kata has `<chapter>/<slug>/` in each of the three trees. In packs of format 1, and where a
 * collection of one's own still has it so, the files of its spec lie flat in `spec/<chapter>/`.
 */
export function kataPaths(
  root: string,
  chapter: string,
  slug: string,
  pack?: Pick<Pack, "format">,
): KataPaths {
  const kataDir = join(root, "katas", chapter, slug);
  const solutionDir = join(root, "solutions", chapter, slug);
  const flatDir = join(root, "spec", chapter);
  const isFlat =
    pack === undefined ? existsSync(join(flatDir, `${slug}.spec.ts`)) : pack.format === 1;
  const specDir = isFlat ? flatDir : join(flatDir, slug);
  return {
    kataDir,
    manifest: join(kataDir, "kata.json"),
    statement: join(kataDir, "README.md"),
    stub: join(kataDir, "stub.ts"),
    examples: join(kataDir, "examples.test.ts"),
    solutionDir,
    reference: join(solutionDir, "solution.ts"),
    notes: join(solutionDir, "NOTES.md"),
    mistakes: join(solutionDir, "MISTAKES.md"),
    cards: join(solutionDir, "cards.yaml"),
    wrongDir: join(solutionDir, "wrong"),
    altDir: join(solutionDir, "alt"),
    specDir,
    isFlat,
    spec: join(specDir, `${slug}.spec.ts`),
    bench: join(specDir, `${slug}.bench.ts`),
  };
}

/** All that a kata's spec, bench and solutions may be made of. */
export function kataFolders({ kataDir, solutionDir, specDir }: KataPaths): string[] {
  return [kataDir, solutionDir, specDir];
}

/** The three trees of a collection, and all that kata reads of a pack. */
export function packFolders(root: string): string[] {
  return ["katas", "solutions", "spec"].map((folder) => join(root, folder));
}

/** Where a pack says what it is. */
export function packManifest(root: string): string {
  return join(root, "package.json");
}

/** Where a pack for students has its coach's proof. */
export function packProof(root: string): string {
  return join(root, "proof.json");
}

export function chaptersDir(root: string): string {
  return join(root, "katas");
}

export function chapterDir(root: string, chapter: string): string {
  return join(root, "katas", chapter);
}

export function chapterPage(root: string, chapter: string): string {
  return join(root, "katas", chapter, "README.md");
}

/** The question cards of a chapter; without one, those on matters of judgment. */
export function cardsFile(root: string, chapter = ""): string {
  return join(root, "katas", chapter, "cards.yaml");
}

/** The rules that statements cite instead of repeating them. */
export const SHARED_RULES: string = join(PACKAGE_ROOT, "katas", "RULES.md");

/** The index that `kata list` reads, written by the build. */
export function indexFile(root: string): string {
  return join(root, "dist", "catalog.json");
}

/** The last proof of a kata: kept where the katas are, a pack's in the workspace. */
export function verificationCacheFile(folder: string, slug: string): string {
  return join(folder, ".kata", "cache", "verify", `${slug}.json`);
}

/** What judges a kata, besides its stub: spec, bench, and whatever they need. */
export function specFiles({ specDir, isFlat, spec }: KataPaths): string[] {
  const files = filesUnder(specDir);
  // Among those of other katas, its own begin with its name.
  return isFlat ? files.filter((file) => file.startsWith(spec.replace(/spec\.ts$/, ""))) : files;
}

/** Every file below a folder, in the same order each time. */
export function filesUnder(dir: string): string[] {
  if (!existsSync(dir)) return [];
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .toSorted();
}

/** The TypeScript files directly in a folder, by name. */
export function modulesIn(dir: string): string[] {
  const names = existsSync(dir) ? readdirSync(dir).sort() : [];
  return names.filter((name) => name.endsWith(".ts")).map((name) => join(dir, name));
}

/** Which kata a path (relative to the root, with slashes) belongs to; undefined when to none. */
export function slugOfPath(path: string): string | undefined {
  return /^(?:katas|solutions|spec)\/[^/]+\/([a-z0-9-]+)[/.]/.exec(path)?.[1];
}

/** What the last look at a kata's mutants found, kept where the katas are. */
export function mutantCacheFile(root: string, slug: string): string {
  return join(root, ".kata", "cache", "mutants", `${slug}.json`);
}

/** Compiled files of this package that run in processes of their own, or are served to them. */
export const BUILT = {
  main: join(PACKAGE_ROOT, "dist/cli/main.js"),
  kit: join(PACKAGE_ROOT, "dist/graders/kit/index.js"),
  kitTypes: join(PACKAGE_ROOT, "dist/graders/kit/index.d.ts"),
  harness: join(PACKAGE_ROOT, "dist/graders/harness/index.js"),
  async: join(PACKAGE_ROOT, "dist/graders/harness/async/index.js"),
  check: join(PACKAGE_ROOT, "dist/graders/kit/check/index.js"),
  specWorker: join(PACKAGE_ROOT, "dist/graders/run/spec-worker.js"),
  benchWorker: join(PACKAGE_ROOT, "dist/graders/run/bench-worker.js"),
  huntWorker: join(PACKAGE_ROOT, "dist/graders/run/hunt-worker.js"),
  judgeWorker: join(PACKAGE_ROOT, "dist/graders/verify/same-as/apply-judge.js"),
  vitestConfig: join(PACKAGE_ROOT, "dist/graders/local/vitest.config.js"),
  debugSetup: join(PACKAGE_ROOT, "dist/graders/local/debug-setup.js"),
} as const;

/** What specs, benches and attempts import by name, as a build of kata has it. */
export function kataModules(packageRoot: string = PACKAGE_ROOT): Readonly<Record<string, string>> {
  return {
    "kata/kit": join(packageRoot, "dist/graders/kit/index.js"),
    "kata/harness/async": join(packageRoot, "dist/graders/harness/async/index.js"),
    "kata/harness/check": join(packageRoot, "dist/graders/kit/check/index.js"),
    // Behind what begins with its name: the bundler takes the first that fits.
    "kata/harness": join(packageRoot, "dist/graders/harness/index.js"),
  };
}

/** Where one of kata's own dependencies is installed. */
export function dependencyDir(name: string): string {
  return canonicalPath(dirname(createRequire(import.meta.url).resolve(`${name}/package.json`)));
}

/** `paths` for a tsconfig.json: all that attempts, tests and specs import by name. */
export function typePaths(): Record<string, string[]> {
  const modules = {
    ...kataModules(),
    vitest: dependencyDir("vitest"),
    "fast-check": dependencyDir("fast-check"),
  };
  return Object.fromEntries(
    Object.entries(modules).map(([name, path]) => [name, [path.replace(/\.js$/, ".d.ts")]]),
  );
}

/** Types of what an attempt may use besides the language: console, TextEncoder and the like. */
export const ATTEMPT_GLOBALS: string = join(PACKAGE_ROOT, "templates/attempt/globals.d.ts");

/** The version in package.json. */
export function packageVersion(): string {
  const manifest = JSON.parse(readFileSync(join(PACKAGE_ROOT, "package.json"), "utf8")) as {
    version: string;
  };
  return manifest.version;
}
