import { readFileSync, statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { describeFileError } from "../../files/describe-file-error.ts";
import { MAX_COUNT } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import { nameOf } from "../../model/slug.ts";
import type { Identity } from "../class-state.ts";
import { findAttempt, type Found } from "./find-attempt.ts";
import { readCode } from "./read-code.ts";
import { readFolder } from "./read-folder.ts";
import { type Archive, readZip } from "./read-zip.ts";
import { sortByStudent } from "./sort-by-student.ts";

/** A student's or team's attempts, by kata. */
export interface Submission {
  readonly owners: readonly Identity[];
  readonly attempts: ReadonlyMap<string, Found>;
}

export interface Submissions {
  readonly submissions: readonly Submission[];
  /** Files that belong to no student. */
  readonly ignored: string[];
  /** What the teacher should know about how they were read. */
  readonly notes: string[];
}

export interface SubmissionOptions {
  /** The one student whose work it all is. */
  readonly only?: Identity | undefined;
  /** Of the names in an archive that are not in Unicode. */
  readonly encoding?: string | undefined;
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
  { only, encoding }: SubmissionOptions = {},
): Promise<Submissions> {
  const path = resolve(cwd, source);
  const refuse = (error: unknown): never => {
    throw new KataError("no-submissions", { source, why: describeFileError(error) }, error);
  };
  const wanted = katas.map(({ slug, paths }) => ({ slug, stub: readFileSync(paths.stub, "utf8") }));
  const archive = await open(path, encoding).catch(refuse);
  try {
    const names = katas.map(({ slug }) => nameOf(slug));
    const { bundles, ignored, notes } =
      only === undefined
        ? await sortByStudent(archive.entries, basename(path, ".zip"), names).catch(refuse)
        : {
            bundles: [{ owners: [only], entries: archive.entries }],
            ignored: [],
            notes: [] as string[],
          };
    if (bundles.length === 0)
      refuse(new Error(ignored.length === 0 ? "it is empty" : "it has no student's folder"));
    const submissions: Submission[] = [];
    for (const { owners, entries } of bundles) {
      const code = await readCode(entries, encoding);
      const attempts = wanted.map((kata) => {
        const others = wanted.filter((other) => other !== kata);
        return [kata.slug, findAttempt(code, kata, others)] as const;
      });
      submissions.push({ owners, attempts: new Map(attempts) });
    }
    if (archive.hasGuessedNames) notes.push(GUESSED_NAMES);
    if (only === undefined) notes.push(...mistakenForOne(submissions));
    return { submissions, ignored, notes };
  } finally {
    archive.close();
  }
}

/** A class that is packed in a way that kata does not know looks like one student with many files. */
function mistakenForOne([first, ...others]: readonly Submission[]): string[] {
  const isRefused = [...(first?.attempts.values() ?? [])].some(
    (found) => "status" in found && found.status === "refused",
  );
  if (!isRefused || others.length > 0) return [];
  return [
    `Everything was read as the work of one student, ${first?.owners[0]?.student}. If that is the class, pass that folder or archive instead.`,
  ];
}

async function open(path: string, encoding: string | undefined): Promise<Archive> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new Error("it does not exist");
  if (stats.isDirectory())
    return {
      entries: readFolder(path, MAX_COUNT.classEntries),
      hasGuessedNames: false,
      close: () => {},
    };
  const neither = new Error("it is neither a folder nor a complete zip archive");
  if (!stats.isFile()) throw neither;
  return await readZip(path, MAX_COUNT.classEntries, encoding).catch((error: Error) => {
    throw /central directory/i.test(error.message) ? neither : error;
  });
}
