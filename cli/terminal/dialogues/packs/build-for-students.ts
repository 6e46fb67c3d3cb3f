import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { sharedSources } from "../../../../graders/designs/index.ts";
import {
  describeFileError,
  designTasksDir,
  isInside,
  isSystemFile,
  pathFrom,
  readTextFile,
  render,
  replaceFile,
  shellWord,
} from "../../../../graders/files/index.ts";
import {
  hasPythonPort,
  kataPaths,
  kataTrees,
  measureReference,
  packManifest,
  readCoachProof,
  readPack,
  SHARED_RULES,
  valueExports,
  writeCoachProof,
} from "../../../../graders/katas/index.ts";
import {
  type Finding,
  type Kata,
  KataError,
  type Language,
  withoutPack,
  type Pack,
  plural,
  type ReferenceCosts,
  withoutControls,
} from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import type { FrontEnd } from "../../../workspace/front-end.ts";
import { findLeaks, type Leak } from "../../../workspace/packs/authoring/find-leaks.ts";
import { findTemplateText } from "../../../workspace/packs/authoring/find-template-text.ts";
import {
  type StudentsFiles,
  studentsFiles,
} from "../../../workspace/packs/authoring/students-files.ts";
import { findingLine } from "../../../workspace/packs/contents/contents-text.ts";
import { filesForPractice } from "../../../workspace/packs/contents/design-task-files.ts";
import {
  describeContents,
  type PackContents,
} from "../../../workspace/packs/contents/pack-contents.ts";
import { requireSoundParts } from "../../../workspace/packs/inspect-pack.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import { checkFitness } from "../../../workspace/packs/prove-for-use.ts";
import { terminalFrontEnd } from "../terminal-front-end.ts";
import { adviceText } from "./advice-text.ts";

const MAX_LISTED = 30;

/**
 * Checks a pack, prints advice on its katas, and writes to `dir` only the files that students need.
 * @param onUnfitText what to do if students would read an example's text, or a solution in a kata's own files
 * @returns the fingerprint of the written copy
 * @throws KataError `pack-unproven`, `pack-faulty`, `pack-not-built`, `too-busy`
 */
export async function buildForStudents(
  ctx: CliContext,
  contents: PackContents,
  dir: string,
  onUnfitText: "refuse" | "warn",
  frontEnd: FrontEnd = terminalFrontEnd(ctx),
): Promise<string> {
  const { pack, katas } = contents;
  const refuse = (why: string, next: string): KataError =>
    new KataError("pack-not-built", { namespace: pack.namespace, why, next });
  const shown = pathFrom(ctx.cwd, dir);
  if (!isReplaceable(dir, pack))
    throw refuse(`${shown} holds something else`, "Name a new or empty folder with --out.");
  // Checks the pack without the coach's other packs and design problems, because students will not have them.
  await requireSoundParts(ctx, contents, sharedSources([]), "flawless");
  const figures: Record<string, ReferenceCosts> = {};
  const pythonFigures: Record<string, ReferenceCosts> = {};
  const adviceTexts: string[] = [];
  for (const kata of katas) {
    const { slug } = kata;
    const shared = studentsFiles(kata);
    const leaks = findLeaks(kata, shared.kept);
    const templateText = findTemplateText(kata);
    const inFiles = [...templateText, ...leaksToRefuse(kata, leaks)];
    if (onUnfitText === "refuse" && inFiles.length > 0) throw unfit(ctx, kata, inFiles);
    for (const finding of templateText.slice(0, MAX_LISTED))
      ctx.stderr.write(withoutControls(`Warning: ${findingLine(ctx.cwd, finding)}\n`));
    const { harms, advice, hasRun } = await checkFitness(ctx, frontEnd, kata, true);
    if (harms.length > 0) throw unfit(ctx, kata, harms);
    if (!hasRun) throw new KataError("too-busy");
    const verify = `kata --pack ${shellWord(pathFrom(ctx.cwd, pack.root))} author verify ${slug}`;
    adviceTexts.push(adviceText(ctx, kata, advice, verify));
    warnOfLeaks(ctx, kata, shared, leaks);
    if (existsSync(kata.paths.bench)) ctx.stderr.write(`Measuring the reference of ${slug}…\n`);
    const measure = (language: Language): Promise<ReferenceCosts> =>
      untilInterrupted((signal) => measureReference(kata, language, signal));
    figures[withoutPack(kata.slug)] = await measure("typescript");
    if (hasPythonPort(kata.paths)) pythonFigures[withoutPack(kata.slug)] = await measure("python");
  }
  ctx.stderr.write(adviceTexts.join(""));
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
    // Git must not change line endings, because proof.json covers these exact bytes.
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
    const { cards } = kataPaths(root, kata.chapter, withoutPack(kata.slug), {
      ...pack,
      isForStudents: true,
    });
    if (existsSync(kata.paths.cards))
      files.set(relative(root, cards), readFileSync(kata.paths.cards));
    for (const file of studentsFiles(kata).kept) copy(file);
    if (!existsSync(kata.paths.examples))
      files.set(relative(root, kata.paths.examples), starterTests(kata));
    // Drops `equivalentMutants` and `waivers`, which quote or describe the reference solution.
    const { equivalentMutants: _, ...manifest } = kata.manifest;
    files.set(relative(root, kata.paths.manifest), jsonText({ ...manifest, waivers: [] }));
  }
  return files;
}

/** Gives `kata test` something to run, and the student a file for tests. */
function starterTests({ paths }: Kata): string {
  const names = valueExports(readFileSync(paths.stub, "utf8")).join(", ");
  return render("class/examples.test.ts.hbs", { names });
}

function packageForStudents({ root, namespace, format }: Pack): string {
  const original = JSON.parse(readTextFile(packManifest(root))) as Record<string, unknown>;
  const { name, version, description, license, author } = original;
  return jsonText({
    // A different name, so that publishing the students' copy never replaces the full pack, or the reverse.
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

/**
 * Returns the leaks that stop a build: whole solutions in the kata's folder. A spec's naive model and a mock
 * interview's starting code are exempt, because they may legitimately resemble a solution.
 */
function leaksToRefuse({ paths }: Kata, leaks: readonly Leak[]): Finding[] {
  return leaks
    .filter(({ file, isWhole }) => isWhole && isInside(paths.kataDir, file) && file !== paths.naive)
    .map(({ file }) => ({
      check: "leak",
      file,
      line: 1,
      message: "students can read this file, and it holds a solution",
      fix: "Take the solution out.",
    }));
}

function warnOfLeaks(
  ctx: CliContext,
  { root, paths }: Kata,
  { unused, solutions }: StudentsFiles,
  leaks: readonly Leak[],
): void {
  for (const file of unused)
    ctx.stderr.write(
      `Warning: left out ${relative(root, file)}, which kata does not use and which may give a solution away.\n` +
        (isInside(paths.kataDir, file)
          ? ""
          : "Move it out of spec/ and build again, so that students have your spec hash.\n"),
    );
  for (const file of solutions)
    ctx.stderr.write(
      `Warning: left out ${relative(root, file)}, which holds a solution.\nRemove the import or link that names this file, because it fails for students.\n`,
    );
  for (const { file } of leaks)
    ctx.stderr.write(
      `Warning: students can read ${relative(root, file)}, and it is much like a solution.\n`,
    );
}

/** Builds the error for findings that make a kata unfit for students, with at most one finding per source line. */
function unfit(ctx: CliContext, { slug }: Kata, findings: readonly Finding[]): KataError {
  const distinct = findings.filter(
    (it) => it === findings.find(({ file, line }) => file === it.file && line === it.line),
  );
  const lines = distinct.slice(0, MAX_LISTED).map((it) => findingLine(ctx.cwd, it));
  if (distinct.length > MAX_LISTED) lines.push(`and ${distinct.length - MAX_LISTED} more`);
  const count = `${distinct.length} ${plural(distinct.length, "problem")}`;
  const fixes = [...new Set(distinct.map(({ fix }) => fix))].join(" ");
  return new KataError("pack-unproven", {
    slug,
    findings: withoutControls([count, ...lines].join("\n  ")),
    next: `${fixes} Then build again.`,
  });
}

function jsonText(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
