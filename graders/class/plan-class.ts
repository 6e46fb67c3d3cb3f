import { createHash } from "node:crypto";
import { referenceHash, specHash } from "../katas/catalog/hash/spec-hash.ts";
import { packageVersion } from "../katas/catalog/paths.ts";
import { offersPython, pythonSpecVersion } from "../katas/catalog/python-paths.ts";
import type { Kata } from "../model/kata.ts";
import { languageOf, LANGUAGES } from "../model/language.ts";
import { oneLine } from "../model/one-line.ts";
import type { Sources } from "../katas/grading/batch/grading-worker.ts";
import { decodeLossy } from "../model/decode-text.ts";
import type { ClassState, ClassTask } from "./class-state.ts";
import { distinctNames } from "./distinct-names.ts";
import type { Submission } from "./intake/read-submissions.ts";
import type { ClassDesign } from "./sheets/class-design.ts";
import { findSimilarSheets } from "./similar/find-similar-sheets.ts";
import { type Authored, findSimilar } from "./similar/find-similar.ts";

/** One attempt to grade. Students with identical files share a task. */
export interface Task extends Sources {
  readonly slug: string;
  /** A hash of everything that determines the grade: attempt, spec, reference and seed. */
  readonly key: string;
}

/** One worksheet to grade. Students with identical worksheets share a task. */
export interface SheetTask {
  readonly design: ClassDesign;
  readonly text: string;
  /** A hash of the worksheet and the settings that it is graded with. */
  readonly key: string;
}

export interface ClassPlan extends Pick<ClassState, "katas" | "students" | "similar"> {
  /** Grouped by kata, in the same order on every machine. */
  readonly tasks: readonly Task[];
  readonly sheets: readonly SheetTask[];
}

interface HandedIn extends Authored, Pick<Task, "key" | "files"> {}

export function planClass(
  katas: readonly Kata[],
  submissions: readonly Submission[],
  freshSeed: number,
  designs: readonly ClassDesign[] = [],
): ClassPlan {
  const distinct = distinctNames();
  const teams = submissions.map(({ owners, attempts }) => ({
    attempts,
    members: owners.map((owner): ClassState["students"][number] => {
      return { ...owner, student: distinct(oneLine(owner.student) || "unnamed"), attempts: {} };
    }),
  }));
  /** Records each team's submission for one coding kata or design problem, and returns those to grade. */
  const collect = (slug: string, judge: readonly unknown[], pythonVersion?: number): HandedIn[] =>
    teams.flatMap(({ attempts, members }) => {
      const found = attempts.get(slug);
      if (found === undefined) return [];
      if ("status" in found) {
        for (const member of members) member.attempts[slug] = found;
        return [];
      }
      const { snapshot, file, note, remarks } = found;
      const isPython = languageOf(snapshot.files[0]?.[0] ?? "") === "python";
      const pythonJudge = isPython && pythonVersion !== undefined ? [pythonVersion] : [];
      const key = gradeKey(slug, [...judge, ...pythonJudge], snapshot.hash);
      const attempt = { key, file, ...(note !== undefined && { note, remarks: [...remarks] }) };
      for (const member of members) member.attempts[slug] = attempt;
      return {
        key,
        files: snapshot.files,
        student: members.map(({ student }) => student).join(" and "),
        source: snapshot.files.map(([, content]) => decodeLossy(content)).join("\n"),
      };
    });
  const tasks = new Map<string, Task>();
  const similarCode = katas.flatMap((kata) => {
    const judge = [specHash(kata), referenceHash(kata), freshSeed];
    // Changes the key so that results from 0.5.0 are not reused: it skipped Python budgets in packs for students.
    if (kata.pack?.isForStudents === true && offersPython(kata.paths)) judge.push("python");
    const handedIn = collect(kata.slug, judge, pythonSpecVersion(kata.paths));
    for (const { key, files } of handedIn) tasks.set(key, { key, slug: kata.slug, kata, files });
    return LANGUAGES.flatMap((language) => {
      const alike = handedIn.filter(({ files }) => languageOf(files[0]?.[0] ?? "") === language);
      return findSimilar(kata, alike, language);
    });
  });
  const sheets = new Map<string, SheetTask>();
  const similarSheets = designs.flatMap((design) => {
    const handedIn = collect(design.slug, [design.hash]);
    for (const { key, source } of handedIn) sheets.set(key, { key, design, text: source });
    return findSimilarSheets(design, handedIn);
  });
  return {
    katas: [...katas.map(describeKata), ...designs.map(describeDesign)],
    students: teams.flatMap(({ members }) => members),
    similar: [...similarCode, ...similarSheets],
    tasks: [...tasks.values()],
    sheets: [...sheets.values()],
  };
}

/**
 * The key under which a grade is stored. The formula must not change, or grades from earlier releases are not found.
 */
export function gradeKey(slug: string, judge: readonly unknown[], filesHash: string): string {
  return digest([slug, ...judge, filesHash]).toString("hex", 0, 16);
}

function describeKata(kata: Kata): ClassTask {
  return {
    slug: kata.slug,
    specHash: specHash(kata),
    isAdvisory: kata.pack?.isForStudents === true,
  };
}

function describeDesign({
  slug,
  hash,
  system,
  set,
  maximum,
  definitionHash,
}: ClassDesign): ClassTask {
  const design = {
    system: system.slug,
    kataVersion: packageVersion(),
    version: system.version,
    set,
    maximum,
    definitionHash,
  };
  return { slug, specHash: hash, isAdvisory: false, design };
}

/** A seed that no student can predict, and that every shard can compute independently. */
export function seedOfClass(submissions: readonly Submission[]): number {
  return digest(submissions.map(submissionFingerprint)).readUInt32BE() >>> 1;
}

/** A string that changes whenever the submission does. */
export function submissionFingerprint({ owners, attempts }: Submission): string {
  const hashes = [...attempts.values()].map((it) =>
    "status" in it ? it.status : it.snapshot.hash,
  );
  return JSON.stringify([owners.map(({ student }) => student), hashes]);
}

function digest(value: unknown): Buffer {
  return createHash("sha256").update(JSON.stringify(value)).digest();
}
