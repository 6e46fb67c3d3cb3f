import { MAX_BYTES } from "../../../graders/index.ts";
import type { Identity } from "../class-state.ts";
import type { Entry } from "./entry.ts";
import { GRADESCOPE_METADATA, gradescopeSubmitters } from "./gradescope-export.ts";

/** What one student or team handed in, with paths that start at their own folder. */
export interface Bundle {
  readonly owners: readonly Identity[];
  readonly entries: Entry[];
}

/** Whose an entry is, by the first part of its path. */
interface Owned {
  /** The same for all entries of one submission. */
  readonly key: string;
  readonly owners: readonly Identity[];
  /** The student's own name for the file, if the platform put it into the first part. */
  readonly file?: string | undefined;
}

/** `<full name>_<participant>_assignsubmission_<plugin>`, as a folder or before a file's name. */
const MOODLE = /^(.+?)_(\d+)_assignsubmission_[a-z]+(?:_(.*))?$/s;
/** `<sortable name>[_LATE]_<user>_<attachment>_<file>`; a text or link has no attachment. */
const CANVAS = /^(.*?)(_LATE)?_(\d+)_(?:\d+_(.+)|(?:text|link)\.html)$/s;
/** Folders that a platform puts around the whole class. */
const WRAPPER = /(submissions|_export)$/;

/**
 * Tells from the names, and from the platform's own data, whose each entry is.
 * @param name of the folder or archive, without `.zip`
 * @returns also the names of what is nobody's
 */
export async function sortByStudent(
  all: readonly Entry[],
  name: string,
  kataNames: readonly string[],
): Promise<{ bundles: Bundle[]; ignored: string[] }> {
  const [first = ""] = all[0]?.path.split("/") ?? [];
  const isWrapped =
    (WRAPPER.test(first) || first === name) &&
    all.every(({ path }) => path.startsWith(`${first}/`));
  const entries = isWrapped ? below(all, first) : all;
  const submitters = await readSubmitters(entries);
  // `gh classroom clone` writes <assignment>-submissions/<assignment>-<login>.
  const assignment = /^(.+-)submissions$/.exec(isWrapped ? first : name)?.[1];

  const ownerOf = (top: string, isFolder: boolean): Owned | undefined => {
    if (top === "" || top === "..") return undefined;
    const team = submitters.get(top);
    if (team !== undefined && team.length > 0) return { key: top, owners: team };
    const named = byMoodle(top) ?? (isFolder ? undefined : byCanvas(top));
    if (named !== undefined) return named;
    const student = isFolder ? top : /^(.+)\.(ts|zip)$/is.exec(top)?.[1];
    if (student === undefined || (!isFolder && kataNames.includes(student))) return undefined;
    const isRepository = assignment !== undefined && student.startsWith(assignment);
    const owner = isRepository
      ? { student: student.slice(assignment.length), alias: student }
      : { student };
    return { key: student, owners: [owner], file: isFolder ? undefined : top };
  };

  const bundles = new Map<string, Bundle>();
  const ignored = new Set<string>();
  for (const entry of entries.filter(({ path }) => path !== GRADESCOPE_METADATA)) {
    const [top = "", ...rest] = entry.path.split("/");
    // A link without an extension stands where a student's folder would.
    const isFolder = rest.length > 0 || (entry.refusal !== undefined && !/\.(ts|zip)$/i.test(top));
    const owned = ownerOf(top, isFolder);
    if (owned === undefined) {
      ignored.add(entry.path);
      continue;
    }
    const bundle = bundles.get(owned.key) ?? { owners: owned.owners, entries: [] };
    bundles.set(owned.key, bundle);
    bundle.entries.push({ ...entry, path: rest.length > 0 ? rest.join("/") : owned.file || top });
  }
  // In an order that no file system or locale changes: every shard must find the same.
  const sorted = [...bundles].sort(([a], [b]) => (a < b ? -1 : 1));
  return { bundles: sorted.map(([, bundle]) => bundle), ignored: [...ignored].sort() };
}

function below(entries: readonly Entry[], folder: string): Entry[] {
  return entries
    .map((entry) => ({ ...entry, path: entry.path.slice(folder.length + 1) }))
    .filter(({ path }) => path !== "");
}

async function readSubmitters(entries: readonly Entry[]): Promise<Map<string, Identity[]>> {
  const metadata = await entries
    .find(({ path }) => path === GRADESCOPE_METADATA)
    ?.read(MAX_BYTES.gradescopeMetadata);
  if (typeof metadata === "string") throw new Error(`its ${GRADESCOPE_METADATA} ${metadata}`);
  return metadata === undefined ? new Map() : gradescopeSubmitters(metadata.toString());
}

function byMoodle(top: string): Owned | undefined {
  const [, student, id, file] = MOODLE.exec(top) ?? [];
  if (student === undefined) return undefined;
  return { key: `${student}_${id}`, owners: [{ student, id, platform: "moodle" }], file };
}

function byCanvas(top: string): Owned | undefined {
  const [, student, late, id, file] = CANVAS.exec(top) ?? [];
  if (student === undefined) return undefined;
  const note = late === undefined ? undefined : "Canvas marks it as late.";
  return { key: `${student}_${id}`, owners: [{ student, id, platform: "canvas", note }], file };
}
