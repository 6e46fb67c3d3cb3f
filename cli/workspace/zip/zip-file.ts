import {
  BlobReader,
  BlobWriter,
  configure,
  type FileEntry,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipReader,
  ZipWriter,
} from "@zip.js/zip.js/lib/zip-core-native.js";
import { isSystemFile } from "../../../graders/files/index.ts";
import { formatLimit, KataError, MAX_BYTES, MAX_COUNT } from "../../../graders/model/index.ts";

/** By path, with slashes. */
export type ZipFiles = ReadonlyMap<
  string,
  { readonly bytes: Uint8Array; readonly mtimeMs: number }
>;

/** Given the paths in a zip, returns the wanted ones, each under the path that it gets. */
export type ChooseFiles = (paths: readonly string[]) => ReadonlyMap<string, string>;

/** A zip that cannot be used. `why` completes a sentence about the zip. */
export class BadZip extends KataError {
  readonly why: string;

  constructor(why: string, cause?: unknown) {
    super("bad-zip", { why }, cause);
    this.why = why;
  }
}

const NEVER_WANTED =
  /(^|\/)(node_modules|\.git|__MACOSX|__pycache__|\.venv|\.(mypy|pytest)_cache|\.kata\/cache)\//;

configure({ useWebWorkers: false });

export async function zip(files: ZipFiles, folder: string): Promise<Blob> {
  const writer = new ZipWriter(new BlobWriter("application/zip"));
  for (const [path, { bytes, mtimeMs }] of files) {
    // oxlint-disable-next-line no-restricted-globals -- a stored time, no clock is read
    const lastModDate = new Date(mtimeMs);
    await writer.add(`${folder}/${path}`, new Uint8ArrayReader(bytes), { lastModDate });
  }
  return await writer.close();
}

/** The chosen files of an untrusted zip. Every path stays inside its folder. @throws BadZip */
export async function unzip(archive: Blob, choose: ChooseFiles): Promise<ZipFiles> {
  const limit = formatLimit(MAX_BYTES.workspaceZip);
  if (archive.size > MAX_BYTES.workspaceZip) throw new BadZip(`it is larger than ${limit}`);
  try {
    const entries = await chosenEntries(archive, choose);
    const bytes = [...entries.values()].reduce((sum, it) => sum + it.uncompressedSize, 0);
    if (bytes > MAX_BYTES.workspaceZip) throw new BadZip(`it unpacks to more than ${limit}`);
    const files = new Map<string, { bytes: Uint8Array; mtimeMs: number }>();
    for (const [path, entry] of entries) {
      if (entry.encrypted) throw new BadZip("it needs a password");
      // The library stops an entry that unpacks to more than its stated size.
      const data = await entry.getData(new Uint8ArrayWriter(), { checkSignature: true });
      files.set(path, { bytes: data, mtimeMs: entry.lastModDate.getTime() || 0 });
    }
    return files;
  } catch (error) {
    throw error instanceof BadZip ? error : new BadZip("it is damaged, or it is not a zip", error);
  }
}

async function chosenEntries(archive: Blob, choose: ChooseFiles): Promise<Map<string, FileEntry>> {
  const all = await new ZipReader(new BlobReader(archive)).getEntries();
  // Windows PowerShell writes backslashes.
  const byPath = new Map(
    all
      .filter((entry) => !entry.directory)
      .map((entry) => [entry.filename.replaceAll("\\", "/").replace(/^\.\//, ""), entry] as const)
      .filter(([path]) => !path.endsWith("/") && !NEVER_WANTED.test(path))
      .filter(([path]) => !isSystemFile(path.slice(path.lastIndexOf("/") + 1))),
  );
  const entries = new Map(
    [...choose([...byPath.keys()])].flatMap(([path, inZip]) => {
      const entry = byPath.get(inZip);
      return entry === undefined ? [] : [[path, entry] as const];
    }),
  );
  if (entries.size > MAX_COUNT.workspaceFiles)
    throw new BadZip(`it has more than ${MAX_COUNT.workspaceFiles.toLocaleString("en")} files`);
  const unusable = [...entries.keys()].find((path) => !isUsable(path, entries));
  if (unusable !== undefined) throw new BadZip(`it has an invalid path, ${unusable.slice(0, 100)}`);
  return entries;
}

/** Whether a path stays inside its folder, and leads through no file. */
function isUsable(path: string, files: ReadonlyMap<string, unknown>): boolean {
  const names = path.split("/");
  return (
    names.length <= 20 &&
    names.every(
      (name, at) => !/^\.{0,2}$|\p{Cc}/u.test(name) && !files.has(names.slice(0, at).join("/")),
    )
  );
}
