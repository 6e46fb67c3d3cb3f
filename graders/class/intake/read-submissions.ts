import { readFileSync, statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { describeFileError } from "../../files/describe-file-error.ts";
import { readInput } from "../../files/read-input.ts";
import { offersPython, pythonPaths } from "../../katas/catalog/python-paths.ts";
import { MAX_COUNT } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import { withoutPack } from "../../model/slug.ts";
import type { Identity } from "../class-state.ts";
import type { ClassDesign } from "../sheets/class-design.ts";
import type { Entry } from "./entry.ts";

import { findAttempt, type Found, type Wanted } from "./find-attempt.ts";
import { type MarkedText, sheetFinder } from "./find-sheet.ts";
import { readFolder } from "./read-folder.ts";
import { CODE_FILES, readStudentFiles } from "./read-student-files.ts";
import { type Archive, readZip } from "./read-zip.ts";
import { markSheets, SHEET_EXTENSION, sheetFiles } from "./sheet-files.ts";
import { sortByStudent } from "./sort-by-student.ts";

/** A student's or team's attempts and worksheets, by coding kata or design problem. */
export interface Submission {
  readonly owners: readonly Identity[];
  readonly attempts: ReadonlyMap<string, Found>;
}

export interface Submissions {
  readonly submissions: readonly Submission[];
  /** Files that belong to no student. */
  readonly ignored: string[];
  /** Notes for the teacher on how the submissions were read. */
  readonly notes: string[];
}

export interface SubmissionOptions {
  readonly designs?: readonly ClassDesign[];
  /** If set, all files are treated as this one student's work. */
  readonly only?: Identity | undefined;
  /** The encoding of archive file names that are not in Unicode. */
  readonly encoding?: string | undefined;
  readonly markedText?: MarkedText | undefined;
}

const GUESSED_NAMES =
  "Some names in the archive have an unknown encoding. If they look wrong, name it, as in --encoding shift_jis, gbk or ibm866.";

/**
 * Reads a folder or zip archive with a whole class's submissions, or with one student's.
 * @throws KataError `no-submissions`
 */
export async function readSubmissions(
  cwd: string,
  source: string,
  katas: readonly Kata[],
  { designs = [], only, encoding, markedText }: SubmissionOptions = {},
): Promise<Submissions> {
  const path = resolve(cwd, source);
  const refuse = (error: unknown): never => {
    throw new KataError("no-submissions", { source, why: describeFileError(error) }, error);
  };
  const wanted = katas.map(({ slug, paths }) => ({
    slug,
    stub: readFileSync(paths.stub, "utf8"),
    pythonStub: offersPython(paths) ? readFileSync(pythonPaths(paths).stub, "utf8") : undefined,
  }));
  const archive = await open(path, encoding, designs.length > 0).catch(refuse);
  try {
    const names = [...katas, ...designs].map(({ slug }) => withoutPack(slug));
    const all =
      designs.length === 0 ? archive.entries : await markSheets(archive.entries).catch(refuse);
    const { bundles, ignored, notes } =
      only === undefined
        ? await sortByStudent(all, basename(path, ".zip"), names).catch(refuse)
        : {
            bundles: [{ owners: [only], entries: all }],
            ignored: [],
            notes: [] as string[],
          };
    if (bundles.length === 0) refuse(new Error(whyNoStudents(all)));
    const submissions: Submission[] = [];
    for (const { owners, entries } of bundles) {
      const attempts = [
        ...(await findAttempts(entries, wanted, encoding)),
        ...(await findSheets(entries, designs, encoding, markedText)),
      ];
      submissions.push({ owners, attempts: new Map(attempts) });
    }
    if (archive.hasGuessedNames) notes.push(GUESSED_NAMES);
    if (only === undefined)
      notes.push(...mistakenForOne(submissions), ...mistakenForClass(submissions));
    return { submissions, ignored, notes };
  } finally {
    archive.close();
  }
}

function whyNoStudents(entries: readonly Entry[]): string {
  if (entries.some(({ isSheet }) => isSheet))
    return "no worksheet in it is named after a student; if it is one student's work, add --student <name>";
  return entries.every(({ path }) => path.endsWith("/"))
    ? "it is empty"
    : "it has no student's folder";
}

async function findAttempts(
  entries: readonly Entry[],
  katas: readonly Wanted[],
  encoding?: string,
): Promise<[string, Found][]> {
  if (katas.length === 0) return [];
  const code = await readStudentFiles(entries, CODE_FILES, encoding);
  return katas.map((kata) => {
    const others = katas.filter((other) => other !== kata);
    return [kata.slug, findAttempt(code, kata, others)];
  });
}

async function findSheets(
  entries: readonly Entry[],
  designs: readonly ClassDesign[],
  encoding?: string,
  markedText?: MarkedText,
): Promise<[string, Found][]> {
  if (designs.length === 0) return [];
  const kind = sheetFiles(designs.map(({ system }) => system.slug));
  const findSheet = sheetFinder(await readStudentFiles(entries, kind, encoding), markedText);
  return designs.map(({ slug, system }) => [slug, findSheet(system.slug)]);
}

/** Warns if the folders of one student's workspace seem to have been read as students. */
function mistakenForClass(submissions: readonly Submission[]): string[] {
  if (!submissions.some(({ owners }) => owners[0]?.student === "worksheets")) return [];
  return [
    "The folder worksheets was read as a student. If all this is one student's work, add --student <name>.",
  ];
}

/** Warns if a whole class seems to have been read as one student, which happens with an unknown folder layout. */
function mistakenForOne([first, ...others]: readonly Submission[]): string[] {
  const isRefused = [...(first?.attempts.values() ?? [])].some(
    (found) => "status" in found && found.status === "refused",
  );
  if (!isRefused || others.length > 0) return [];
  return [
    `Everything was read as the work of one student, ${first?.owners[0]?.student}. If that is the class, pass that folder or archive instead.`,
  ];
}

async function open(
  path: string,
  encoding: string | undefined,
  takesSheet: boolean,
): Promise<Archive> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new Error("it does not exist");
  if (stats.isDirectory())
    return {
      entries: readFolder(path, MAX_COUNT.classEntries),
      hasGuessedNames: false,
      close: () => {},
    };
  if (stats.isFile() && takesSheet && SHEET_EXTENSION.test(path)) {
    const entry = {
      path: basename(path),
      read: (maxBytes: number) => Promise.resolve(readInput(path, maxBytes)),
    };
    return { entries: [entry], hasGuessedNames: false, close: () => {} };
  }
  const neither = new Error("it is neither a folder nor a complete zip archive");
  if (!stats.isFile()) throw neither;
  return await readZip(path, MAX_COUNT.classEntries, encoding).catch((error: Error) => {
    throw /central directory/i.test(error.message) ? neither : error;
  });
}
