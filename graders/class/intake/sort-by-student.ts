import { MAX_BYTES } from "../../content/model/input-limits.ts";
import type { Identity } from "../class-state.ts";
import type { Entry } from "./entry.ts";
import { GRADESCOPE_METADATA, gradescopeSubmitters } from "./gradescope-export.ts";

/** One student's or team's files, with paths relative to their folder. */
export interface Bundle {
  readonly owners: readonly Identity[];
  readonly entries: Entry[];
}

/** Who owns an entry, based on the first segment of its path. */
interface Ownership {
  /** The same for all entries of one submission. */
  readonly key: string;
  readonly owners: readonly Identity[];
  /** The student's original file name, if the platform included it in the first segment. */
  readonly file?: string | undefined;
}

/** `<full name>_<participant>_assignsubmission_<plugin>`, as a folder or before a file's name. */
const MOODLE = /^(.+?)_(\d+)_assignsubmission_[a-z]+(?:_(.*))?$/s;
/** `<sortable name>[_LATE]_<user>_<attachment>_<file>`; a text or link has no attachment. */
const CANVAS = /^(.*?)(_LATE)?_(\d+)_(?:\d+_(.+)|(?:text|link)\.html)$/s;
/** Folders that a platform puts around the whole class. */
const WRAPPER = /(submissions|_export)$/;

/**
 * Groups entries by student, using their names and the platform's metadata.
 * @param name the name of the folder or archive, without `.zip`
 * @returns the bundles, and the paths that belong to no student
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

  const ownerOf = (top: string, isFolder: boolean): Ownership | undefined => {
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
    // A link without an extension is treated as a student's folder.
    const isFolder = rest.length > 0 || (entry.refusal !== undefined && !/\.(ts|zip)$/i.test(top));
    const ownership = ownerOf(top, isFolder);
    if (ownership === undefined) {
      ignored.add(entry.path);
      continue;
    }
    const bundle = bundles.get(ownership.key) ?? { owners: ownership.owners, entries: [] };
    bundles.set(ownership.key, bundle);
    bundle.entries.push({
      ...entry,
      path: rest.length > 0 ? rest.join("/") : ownership.file || top,
    });
  }
  // Every shard must get the same order, whatever the file system or locale.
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

function byMoodle(top: string): Ownership | undefined {
  const [, student, id, file] = MOODLE.exec(top) ?? [];
  if (student === undefined) return undefined;
  return { key: `${student}_${id}`, owners: [{ student, id, platform: "moodle" }], file };
}

function byCanvas(top: string): Ownership | undefined {
  const [, student, late, id, file] = CANVAS.exec(top) ?? [];
  if (student === undefined) return undefined;
  const note = late === undefined ? undefined : "Canvas marks it as late.";
  return { key: `${student}_${id}`, owners: [{ student, id, platform: "canvas", note }], file };
}
