import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import {
  describeFileError,
  makeScratchFolder,
  readInput,
  removeScratchFolder,
  withSlashes,
} from "../../../graders/files/index.ts";
import { MAX_BYTES, MAX_COUNT } from "../../../graders/model/index.ts";
import { STATE } from "../../../graders/records/index.ts";
import {
  findMemberFiles,
  type Gathered,
  isDetailsFile,
  isMainFile,
  readShare,
  shareOfWorkspace,
} from "../../../graders/study/index.ts";
import type { CliContext } from "../../context.ts";
import { chooseWorkspace } from "../zip/workspace-zip.ts";
import { BadZip, unzip, type ZipFiles } from "../zip/zip-file.ts";

/** The member whose workspace is in a zip, or the members whose shares are in it. */
export async function sharesInZip(ctx: CliContext, file: string): Promise<Gathered> {
  const scratch = makeScratchFolder("share");
  try {
    const archive = new Blob([new Uint8Array(readInput(file, MAX_BYTES.workspaceZip))]);
    let unread: string[] = [];
    const files = await unzip(archive, (paths) => {
      const chosen = chooseWorkspace(paths) ?? chooseShares(paths);
      const read = new Set(chosen.values());
      unread = paths.filter(
        (it) => !read.has(it) && (isMainFile(basename(it)) || /\.zip$/i.test(it)),
      );
      return chosen;
    });
    unpack(files, scratch);
    const { shares, leftOut } = [...files.keys()].some((path) => path.includes("/"))
      ? await readWorkspace(ctx, scratch, file, files)
      : readShares(scratch, file);
    const why = "kata reads it only once you take it out of the zip";
    const parts = unread.slice(0, MAX_COUNT.sharesInZip).map((part) => ({ file, part, why }));
    return { shares, leftOut: [...leftOut, ...parts] };
  } catch (error) {
    if ((error as { code?: unknown }).code === "site-unreachable") throw error;
    const why = error instanceof BadZip ? error.why : describeFileError(error);
    return { shares: [], leftOut: [{ file, why }] };
  } finally {
    removeScratchFolder(scratch);
  }
}

function chooseShares(paths: readonly string[]): Map<string, string> {
  const named = paths.map((path) => [basename(path), path] as const);
  const count = named.filter(([name]) => isMainFile(name)).length;
  if (count === 0) throw new BadZip("it holds neither a share nor a kata workspace");
  // Otherwise one zip could exceed the limit of the whole group, and nobody would be ranked.
  if (count > MAX_COUNT.sharesInZip)
    throw new BadZip(`it holds more than ${MAX_COUNT.sharesInZip} shares`);
  return new Map(named.filter(([name]) => isMainFile(name) || isDetailsFile(name)));
}

function unpack(files: ZipFiles, folder: string): void {
  for (const [path, { bytes }] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
}

function readWorkspace(
  ctx: CliContext,
  folder: string,
  zipFile: string,
  files: ZipFiles,
): Promise<Gathered> {
  mkdirSync(join(folder, STATE), { recursive: true });
  const editedAt = (path: string): Date =>
    // oxlint-disable-next-line no-restricted-globals -- a stored time, no clock is read
    new Date(files.get(withSlashes(relative(folder, path)))?.mtimeMs ?? 0);
  return shareOfWorkspace(ctx, folder, zipFile, editedAt);
}

/** Each file is named by its place in the zip, since the folder is temporary. */
function readShares(folder: string, zipFile: string): Gathered {
  const { found, leftOut } = findMemberFiles([folder]);
  const read = found.map(({ file }) => readShare(file));
  const inZip = <Item extends { readonly file: string }>(item: Item): Item => ({
    ...item,
    file: join(zipFile, basename(item.file)),
  });
  return {
    shares: read.flatMap(({ shares }) => shares).map(inZip),
    leftOut: [...leftOut, ...read.flatMap((it) => it.leftOut)].map(inZip),
  };
}
