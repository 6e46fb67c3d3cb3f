import { parseWorksheet } from "../../../graders/designs/index.ts";
import { decodeLossy, MAX_BYTES } from "../../../graders/model/index.ts";
import {
  findWorkspaces,
  FOLDER_IN_ZIP,
  isInWorkFolder,
  provesWorkspace,
  SHEET,
} from "./find-workspaces.ts";
import { zipFiles } from "./zip-archive.ts";
import { BadZip, unzip, type ZipFiles } from "./zip-file.ts";

/** By path, relative to the workspace. */
export type WorkspaceFiles = ZipFiles;

export interface ZippedWorkspace {
  readonly files: WorkspaceFiles;
  /** What else the zip holds: files, and folders with a slash at the end. */
  readonly leftOut: readonly string[];
}

export async function writeZip(files: WorkspaceFiles): Promise<Blob> {
  const bytes = await zipFiles(
    [...files].map(([path, file]) => [`${FOLDER_IN_ZIP}/${path}`, file]),
  );
  return new Blob([bytes], { type: "application/zip" });
}

/** The workspace in a zip, at whatever depth it is. @throws KataError `bad-zip` */
export async function readZip(archive: Blob): Promise<ZippedWorkspace> {
  let paths: readonly string[] = [];
  let root = "";
  const files = await unzip(archive, (all) => {
    paths = all;
    root = findRoot(paths) ?? refuse(paths);
    return workIn(root, paths);
  });
  if (root !== `${FOLDER_IN_ZIP}/` && !holdsWork(files)) refuse(paths);
  const others = paths
    .filter((path) => !isInWorkFolder(root, path))
    .map((path) => branchOf(root, path));
  return { files, leftOut: [...new Set(others)].sort() };
}

/** The paths of the workspace in a zip, by their paths in the workspace. Undefined if it has none. */
export function chooseWorkspace(paths: readonly string[]): Map<string, string> | undefined {
  const root = findRoot(paths);
  return root === undefined ? undefined : workIn(root, paths);
}

function findRoot(paths: readonly string[]): string | undefined {
  const [root, other] = findWorkspaces(paths);
  if (other !== undefined)
    throw new BadZip(
      `it holds more than one workspace, such as ${root?.slice(-100)} and ${other.slice(-100)}`,
    );
  return root;
}

function workIn(root: string, paths: readonly string[]): Map<string, string> {
  return new Map(
    paths
      .filter((path) => isInWorkFolder(root, path))
      .map((path) => [path.slice(root.length), path]),
  );
}

function holdsWork(files: WorkspaceFiles): boolean {
  return (
    [...files.keys()].some(provesWorkspace) ||
    [...files].some(
      ([path, { bytes }]) =>
        SHEET.test(path) &&
        bytes.length <= MAX_BYTES.worksheetFile &&
        parseWorksheet(decodeLossy(bytes)).front !== undefined,
    )
  );
}

function refuse(paths: readonly string[]): never {
  throw new BadZip(
    paths.some((path) => /\.zip$/i.test(path))
      ? "it holds no kata workspace, but another zip, which you need to take out first"
      : "it holds no kata workspace",
  );
}

/**
 * Shortens a path to its first segment that differs from `root`, so that a whole folder outside the workspace is
 * listed once.
 */
function branchOf(root: string, path: string): string {
  const [way, names] = [root.split(/(?<=\/)/), path.split(/(?<=\/)/)];
  return names.slice(0, names.findIndex((name, at) => name !== way[at]) + 1).join("");
}
