import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import {
  describeFileError,
  makeScratchFolder,
  readInput,
  removeScratchFolder,
  withSlashes,
} from "../../../graders/files/index.ts";
import { MAX_BYTES } from "../../../graders/model/index.ts";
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
    const files = await unzip(archive, (paths) => chooseWorkspace(paths) ?? chooseShares(paths));
    unpack(files, scratch);
    if (![...files.keys()].some((path) => path.includes("/"))) return readShares(scratch, file);
    mkdirSync(join(scratch, STATE), { recursive: true });
    const editedAt = (path: string): Date =>
      // oxlint-disable-next-line no-restricted-globals -- a stored time, no clock is read
      new Date(files.get(withSlashes(relative(scratch, path)))?.mtimeMs ?? 0);
    return await shareOfWorkspace(ctx, scratch, file, editedAt);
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
  if (!named.some(([name]) => isMainFile(name)))
    throw new BadZip("it holds neither a share nor a kata workspace");
  return new Map(named.filter(([name]) => isMainFile(name) || isDetailsFile(name)));
}

function unpack(files: ZipFiles, folder: string): void {
  for (const [path, { bytes }] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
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
