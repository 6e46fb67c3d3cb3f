import { readFileSync, statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { describeFileError } from "../../content/files/describe-file-error.ts";
import { MAX_COUNT } from "../../content/model/input-limits.ts";
import { KataError } from "../../content/model/kata-error.ts";
import type { Kata } from "../../content/model/kata.ts";
import { nameOf } from "../../content/model/slug.ts";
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
  readonly ignored: readonly string[];
}

/**
 * Reads a folder or zip archive with a whole class's submissions, or with one student's if `only`
 * is given.
 * @throws KataError `no-submissions`
 */
export async function readSubmissions(
  cwd: string,
  source: string,
  katas: readonly Kata[],
  only?: Identity,
): Promise<Submissions> {
  const path = resolve(cwd, source);
  const refuse = (error: unknown): never => {
    throw new KataError("no-submissions", { source, why: describeFileError(error) }, error);
  };
  const wanted = katas.map(({ slug, paths }) => ({ slug, stub: readFileSync(paths.stub, "utf8") }));
  const archive = await open(path).catch(refuse);
  try {
    const names = katas.map(({ slug }) => nameOf(slug));
    const { bundles, ignored } =
      only === undefined
        ? await sortByStudent(archive.entries, basename(path, ".zip"), names).catch(refuse)
        : { bundles: [{ owners: [only], entries: archive.entries }], ignored: [] };
    if (bundles.length === 0)
      refuse(new Error(ignored.length === 0 ? "it is empty" : "it has no student's folder"));
    const submissions: Submission[] = [];
    for (const { owners, entries } of bundles) {
      const code = await readCode(entries);
      const attempts = wanted.map((kata) => {
        const others = wanted.filter((other) => other !== kata);
        return [kata.slug, findAttempt(code, kata, others)] as const;
      });
      submissions.push({ owners, attempts: new Map(attempts) });
    }
    return { submissions, ignored };
  } finally {
    archive.close();
  }
}

async function open(path: string): Promise<Archive> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new Error("it does not exist");
  if (stats.isDirectory())
    return { entries: readFolder(path, MAX_COUNT.classEntries), close: () => {} };
  const neither = new Error("it is neither a folder nor a complete zip archive");
  if (!stats.isFile()) throw neither;
  return await readZip(path, MAX_COUNT.classEntries).catch((error: Error) => {
    throw /central directory/i.test(error.message) ? neither : error;
  });
}
