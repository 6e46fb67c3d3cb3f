import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { likeness, shapesIgnoring } from "../../../../graders/class/index.ts";
import { sharedSources } from "../../../../graders/designs/index.ts";
import {
  describeFileError,
  designTasksDir,
  filesUnder,
  isInside,
  isSystemFile,
  pathFrom,
  render,
  replaceFile,
  shellWord,
} from "../../../../graders/files/index.ts";
import {
  familyFiles,
  findKatas,
  hasPythonPort,
  inLanguage,
  kataPaths,
  kataTrees,
  measureReference,
  packManifest,
  readCoachProof,
  readPack,
  SHARED_RULES,
  writeCoachProof,
} from "../../../../graders/katas/index.ts";
import {
  type Kata,
  KataError,
  type Language,
  languageOf,
  nameOf,
  type Pack,
  type ReferenceCosts,
} from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import type { Face } from "../../../workspace/face.ts";
import { filesForPractice } from "../../../workspace/packs/contents/design-task-files.ts";
import {
  describeContents,
  type PackContents,
} from "../../../workspace/packs/contents/pack-contents.ts";
import { requireSoundParts } from "../../../workspace/packs/inspect-pack.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import { isFullyVerified, isUsable } from "../../../workspace/packs/prove-katas.ts";
import { requireProof } from "../../../workspace/katas/require-proof.ts";
import { terminalFace } from "../terminal-face.ts";

/**
 * Verifies a pack, and writes to `dir` only what students need of it.
 * @returns the fingerprint of what was written
 * @throws KataError `pack-unproven`, `pack-faulty`, `pack-not-built`, `too-busy`
 */
export async function buildForStudents(
  ctx: CliContext,
  contents: PackContents,
  dir: string,
  face: Face = terminalFace(ctx),
): Promise<string> {
  const { pack, katas } = contents;
  const refuse = (why: string, next: string): KataError =>
    new KataError("pack-not-built", { namespace: pack.namespace, why, next });
  const shown = pathFrom(ctx.cwd, dir);
  if (!isReplaceable(dir, pack))
    throw refuse(`${shown} holds something else`, "Name a new or empty folder with --out.");
  // What else the coach has in this workspace does not reach the students.
  await requireSoundParts(ctx, contents, sharedSources([]), "flawless");
  const figures: Record<string, ReferenceCosts> = {};
  const pythonFigures: Record<string, ReferenceCosts> = {};
  for (const kata of katas) {
    await requireProof(ctx, face, kata, { isForOthers: true });
    if (!isUsable(ctx, kata)) throw new KataError("too-busy");
    if (!isFullyVerified(ctx, kata))
      ctx.stderr.write(
        `Warning: some timings of ${kata.slug} were not confirmed.\n` +
          `See which: kata --pack ${shellWord(pathFrom(ctx.cwd, pack.root))} author verify ${kata.slug}\n`,
      );
    ctx.stderr.write(`Measuring the reference of ${kata.slug}…\n`);
    const measure = (language: Language): Promise<ReferenceCosts> =>
      untilInterrupted((signal) => measureReference(kata, language, signal));
    figures[nameOf(kata.slug)] = await measure("typescript");
    if (hasPythonPort(kata.paths)) pythonFigures[nameOf(kata.slug)] = await measure("python");
    warnOfLeaks(ctx, kata);
  }
  const files = filesForStudents(contents);
  try {
    for (const tree of [...kataTrees(dir), designTasksDir(dir)])
      rmSync(tree, { recursive: true, force: true });
    for (const [name, content] of files) replaceFile(join(dir, name), content);
    const built = readPack(dir, shown);
    writeCoachProof(built, { figures, pythonFigures });
    return readCoachProof(built).fingerprint;
  } catch (error) {
    throw refuse(
      `${shown} cannot be written: ${describeFileError(error)}`,
      "Try again, or use --out.",
    );
  }
}

/**
 * Whether `dir` is empty or holds an earlier build of this pack. Hidden files such as .git are
 * ignored.
 */
function isReplaceable(dir: string, { namespace }: Pack): boolean {
  try {
    if (
      !existsSync(dir) ||
      readdirSync(dir).every((name) => name.startsWith(".") || isSystemFile(name))
    )
      return true;
    const existing = readPack(dir, dir);
    const hasSolutions = existsSync(join(dir, "solutions"));
    return existing.isForStudents && existing.namespace === namespace && !hasSolutions;
  } catch {
    return false;
  }
}

function filesForStudents(contents: PackContents): Map<string, string | Buffer> {
  const { pack, katas, designTasks, lessonsAndCards } = contents;
  const { root, namespace, author } = pack;
  const files = new Map<string, string | Buffer>([
    ["package.json", packageForStudents(pack)],
    [
      "README.md",
      render("class/students-README.md.hbs", {
        namespace,
        author,
        contents: describeContents(contents),
      }),
    ],
    // Statements link to the shared rules.
    [join("katas", "RULES.md"), readFileSync(SHARED_RULES)],
    // Git must not change line endings, because the proof covers these exact bytes.
    [".gitattributes", "* -text\n"],
  ]);
  const copy = (file: string): void => {
    if (existsSync(file)) files.set(relative(root, file), readFileSync(file));
  };
  copy(join(root, "LICENSE"));
  for (const file of designTasks.flatMap(filesForPractice)) copy(file);
  for (const file of lessonsAndCards.files)
    if (!katas.some(({ paths }) => paths.cards === file)) copy(file);
  for (const kata of katas) {
    const { cards } = kataPaths(root, kata.chapter, nameOf(kata.slug), {
      ...pack,
      isForStudents: true,
    });
    if (existsSync(kata.paths.cards))
      files.set(relative(root, cards), readFileSync(kata.paths.cards));
    for (const file of sharedFiles(kata)) if (!isStray(file, kata)) copy(file);
    // Equivalent mutants quote the reference, and waivers describe it.
    const { equivalentMutants: _, ...manifest } = kata.manifest;
    files.set(relative(root, kata.paths.manifest), jsonText({ ...manifest, waivers: [] }));
  }
  return files;
}

/**
 * The files in a kata's folder, its spec and its families. In a flat spec folder, other katas' specs
 * are excluded.
 */
function sharedFiles({ root, slug, paths }: Kata): string[] {
  const others = paths.isFlat ? findKatas(root).filter((it) => it.slug !== nameOf(slug)) : [];
  const spec = filesUnder(paths.specDir).filter(
    (file) => !others.some((other) => basename(file).startsWith(`${other.slug}.`)),
  );
  // Python leaves a compiled copy of a solution behind when the coach runs the example tests on it.
  const own = filesUnder(paths.kataDir).filter((file) => !file.endsWith(".pyc"));
  return [...own, ...spec, ...familyFiles(paths)];
}

/** A spec can import only TypeScript. Notes or backups beside it may give the solution away. */
function isStray(file: string, { paths }: Kata): boolean {
  return !file.endsWith(".ts") && !isInside(paths.kataDir, file);
}

function packageForStudents({ root, namespace, format }: Pack): string {
  const original = JSON.parse(readFileSync(packManifest(root), "utf8")) as Record<string, unknown>;
  const { name, version, description, license, author } = original;
  return jsonText({
    // A different name, so that publishing one never replaces the other.
    name: typeof name === "string" ? `${name}-for-students` : undefined,
    version,
    description,
    license,
    author,
    type: "module",
    kata: { formatVersion: format, namespace, for: "students" },
    files: ["katas", "spec", "worksheets/systems", "proof.json"],
  });
}

function warnOfLeaks(ctx: CliContext, kata: Kata): void {
  const isLike = {
    typescript: solutionMatcher(kata, "typescript"),
    python: solutionMatcher(kata, "python"),
  };
  for (const file of sharedFiles(kata)) {
    const name = relative(kata.root, file);
    if (isStray(file, kata)) {
      ctx.stderr.write(
        `Warning: left out ${name}, which no spec can use and which may give a solution away.\nMove it out of spec/ and build again, so that students have your spec hash.\n`,
      );
      continue;
    }
    if (!isLike[languageOf(file)](file)) continue;
    ctx.stderr.write(`Warning: students can read ${name}, and it is much like a solution.\n`);
  }
}

/** Returns a test of whether a file is much like one of the kata's solutions in this language. */
function solutionMatcher(kata: Kata, language: Language): (file: string) => boolean {
  const { stub, reference } = inLanguage(kata, language).paths;
  const shapeOf = shapesIgnoring(readFileSync(stub, "utf8"), language);
  const read = (file: string): ReturnType<typeof shapeOf> => shapeOf(readFileSync(file, "utf8"));
  const alternatives = language === "typescript" ? kata.alternatives : [];
  const solutions = [reference, ...alternatives.map(({ file }) => file)].map(read);
  return (file) => {
    const shape = read(file);
    return solutions.some((solution) => likeness(shape, solution));
  };
}

function jsonText(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
