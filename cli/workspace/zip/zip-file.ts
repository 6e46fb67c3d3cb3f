import type { FileEntry } from "@zip.js/zip.js";
import { isSystemFile } from "../../../graders/files/index.ts";
import {
  anyOf,
  formatLimit,
  KataError,
  MAX_BYTES,
  MAX_COUNT,
} from "../../../graders/model/index.ts";
import { zipEntries } from "./zip-archive.ts";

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

const TOOL_FOLDERS = [
  "node_modules",
  /\.git/,
  "__MACOSX",
  "__pycache__",
  /\.venv/,
  /\.(mypy|pytest)_cache/,
  /\.kata\/cache/,
];
const NEVER_WANTED = new RegExp(`(^|/)(${anyOf(TOOL_FOLDERS)})/`);

const METHODS = { stored: 0, deflate: 8 };

/** The chosen files of an untrusted zip. Every path stays inside its folder. @throws BadZip */
export async function unzip(archive: Blob, choose: ChooseFiles): Promise<ZipFiles> {
  const limit = formatLimit(MAX_BYTES.workspaceZip);
  if (archive.size > MAX_BYTES.workspaceZip) throw new BadZip(`it is larger than ${limit}`);
  try {
    const entries = await chosenEntries(new Uint8Array(await archive.arrayBuffer()), choose);
    const bytes = [...entries.values()].reduce((sum, it) => sum + it.uncompressedSize, 0);
    if (bytes > MAX_BYTES.workspaceZip) throw new BadZip(`it unpacks to more than ${limit}`);
    const files = new Map<string, { bytes: Uint8Array; mtimeMs: number }>();
    for (const [path, entry] of entries)
      files.set(path, { bytes: await unpack(entry), mtimeMs: entry.lastModDate.getTime() });
    return files;
  } catch (error) {
    throw error instanceof BadZip ? error : new BadZip("it is damaged, or it is not a zip", error);
  }
}

async function unpack(entry: FileEntry): Promise<Uint8Array> {
  if (entry.encrypted) throw new BadZip("it needs a password");
  if (!Object.values(METHODS).includes(entry.compressionMethod))
    throw new BadZip("it is compressed by a method that is not supported, such as Deflate64");
  return new Uint8Array(await entry.arrayBuffer());
}

/** Lists the zip twice and keeps only the chosen entries, because each takes about 8 KB of memory. */
async function chosenEntries(
  archive: Uint8Array,
  choose: ChooseFiles,
): Promise<Map<string, FileEntry>> {
  const chosen = choose(await wantedPaths(archive));
  requireUsable(chosen);
  const targets = new Map([...chosen].map(([path, inZip]) => [inZip, path]));
  const entries = new Map<string, FileEntry>();
  for await (const entry of zipEntries(archive)) {
    const path = targets.get(pathOf(entry.filename));
    if (path !== undefined && !entry.directory) entries.set(path, entry);
  }
  return entries;
}

async function wantedPaths(archive: Uint8Array): Promise<string[]> {
  const paths = new Set<string>();
  let packedBytes = 0;
  for await (const { filename, compressedSize } of zipEntries(archive)) {
    paths.add(pathOf(filename));
    packedBytes += compressedSize;
  }
  if (packedBytes > archive.length) throw new Error("its files overlap");
  return [...paths]
    .filter((path) => !path.endsWith("/") && !NEVER_WANTED.test(path))
    .filter((path) => !isSystemFile(path.slice(path.lastIndexOf("/") + 1)));
}

/** Windows PowerShell writes backslashes. */
function pathOf(name: string): string {
  return name.replaceAll("\\", "/").replace(/^\.\//, "");
}

function requireUsable(entries: ReadonlyMap<string, unknown>): void {
  if (entries.size > MAX_COUNT.workspaceFiles)
    throw new BadZip(`it has more than ${MAX_COUNT.workspaceFiles.toLocaleString("en")} files`);
  const unusable = [...entries.keys()].find((path) => !isUsable(path, entries));
  if (unusable !== undefined) throw new BadZip(`it has an invalid path, ${unusable.slice(0, 100)}`);
}

/** Whether a path stays inside its folder, and has no parent that is itself a file in the zip. */
function isUsable(path: string, files: ReadonlyMap<string, unknown>): boolean {
  const names = path.split("/");
  return (
    names.length <= 20 &&
    names.every(
      (name, at) => !/^\.{0,2}$|\p{Cc}/u.test(name) && !files.has(names.slice(0, at).join("/")),
    )
  );
}
