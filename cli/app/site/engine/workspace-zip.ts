import {
  BlobReader,
  BlobWriter,
  configure,
  type Entry,
  type FileEntry,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipReader,
  ZipWriter,
} from "@zip.js/zip.js/lib/zip-core-native.js";
import { isSystemFile } from "../../../../graders/files/index.ts";
import { formatLimit, KataError, MAX_BYTES, MAX_COUNT } from "../../../../graders/model/index.ts";
import type { StoredFile } from "./memory-disk.ts";

/** By path, relative to the workspace. */
export type WorkspaceFiles = ReadonlyMap<string, StoredFile>;

const FOLDER_IN_ZIP = "kata-workspace";
/** The folders in which kata keeps a user's work. */
const WORK_FOLDER = /^(\.kata|attempts|worksheets|mocks|interviews|repairs)\//;
const NOT_WORK = /(^|\/)(node_modules|\.git|__MACOSX|\.kata\/cache)\//;

configure({ useWebWorkers: false });

export async function writeZip(files: WorkspaceFiles): Promise<Blob> {
  const zip = new ZipWriter(new BlobWriter("application/zip"));
  for (const [path, { bytes, mtimeMs }] of files) {
    const lastModDate = new Date(mtimeMs);
    await zip.add(`${FOLDER_IN_ZIP}/${path}`, new Uint8ArrayReader(bytes), { lastModDate });
  }
  return await zip.close();
}

/** The workspace in a zip, at whatever depth it is. @throws KataError `bad-zip` */
export async function readZip(zip: Blob): Promise<WorkspaceFiles> {
  const limit = formatLimit(MAX_BYTES.workspaceZip);
  if (zip.size > MAX_BYTES.workspaceZip) throw refusal(`it is larger than ${limit}`);
  try {
    const entries = workspaceEntries(await new ZipReader(new BlobReader(zip)).getEntries());
    const bytes = [...entries.values()].reduce((sum, it) => sum + it.uncompressedSize, 0);
    if (bytes > MAX_BYTES.workspaceZip) throw refusal(`it unpacks to more than ${limit}`);
    const files = new Map<string, StoredFile>();
    for (const [path, entry] of entries) {
      if (entry.encrypted) throw refusal("it needs a password");
      // The library stops an entry that unpacks to more than its stated size.
      const data = await entry.getData(new Uint8ArrayWriter(), { checkSignature: true });
      files.set(path, { bytes: data, mtimeMs: entry.lastModDate.getTime() || 0 });
    }
    return files;
  } catch (error) {
    throw error instanceof KataError ? error : refusal("it is damaged, or it is not a zip", error);
  }
}

function workspaceEntries(all: readonly Entry[]): Map<string, FileEntry> {
  // Windows PowerShell writes backslashes.
  const named = all
    .filter((entry) => !entry.directory)
    .map((entry) => [entry.filename.replaceAll("\\", "/").replace(/^\.\//, ""), entry] as const)
    .filter(([path]) => !path.endsWith("/") && !NOT_WORK.test(path))
    .filter(([path]) => !isSystemFile(path.slice(path.lastIndexOf("/") + 1)));
  const root = findRoot(named.map(([path]) => path));
  const entries = new Map(
    named
      .filter(([path]) => path.startsWith(root) && WORK_FOLDER.test(path.slice(root.length)))
      .map(([path, entry]) => [path.slice(root.length), entry]),
  );
  if (entries.size > MAX_COUNT.workspaceFiles)
    throw refusal(`it has more than ${MAX_COUNT.workspaceFiles.toLocaleString("en")} files`);
  const unusable = [...entries.keys()].find((path) => !isUsable(path, entries));
  if (unusable !== undefined) throw refusal(`it has an invalid path, ${unusable.slice(0, 100)}`);
  return entries;
}

/** The outermost folder that holds work. It ends in a slash, unless it is the top of the zip. */
function findRoot(paths: readonly string[]): string {
  const roots = paths.flatMap((path) => {
    const names = path.split("/");
    const depth = names.findIndex((_, at) => WORK_FOLDER.test(names.slice(at, at + 2).join("/")));
    return depth < 0 ? [] : [names.slice(0, depth)];
  });
  const leastDepth = roots.reduce((least, { length }) => Math.min(least, length), Infinity);
  const [root, other] = new Set(
    roots.flatMap((names) => (names.length > leastDepth ? [] : [...names, ""].join("/"))),
  );
  if (root === undefined) throw refusal("it holds no kata workspace");
  if (other !== undefined) throw refusal("it holds more than one workspace");
  return root;
}

/** Whether a path stays inside the workspace, and leads through no file. */
function isUsable(path: string, files: ReadonlyMap<string, unknown>): boolean {
  const names = path.split("/");
  return (
    names.length <= 20 &&
    names.every(
      (name, at) => !/^\.{0,2}$|\p{Cc}/u.test(name) && !files.has(names.slice(0, at).join("/")),
    )
  );
}

function refusal(why: string, cause?: unknown): KataError {
  return new KataError("bad-zip", { why }, cause);
}
