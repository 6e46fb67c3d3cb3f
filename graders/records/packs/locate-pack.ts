import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { canonicalPath, pathBelow, withSlashes } from "../../files/canonical-path.ts";
import { foldersUpward } from "../../files/folders-upward.ts";
import { KataError } from "../../model/kata-error.ts";
import type { PackRecord } from "./pack-records.ts";

/** A valid npm name, such as `acme-katas` or `@acme/katas`. It cannot escape node_modules. */
const NPM_NAME = /^(@[a-z0-9~-][a-z0-9._~-]*\/)?[a-z0-9~-][a-z0-9._~-]*$/;

/** A pack's folder, and the location to record for it. */
export interface LocatedPack {
  readonly dir: string;
  readonly at: { readonly folder: string } | { readonly npm: string };
}

/**
 * Resolves the argument of `kata pack add`: a folder, or else an installed npm package. The prefix
 * `npm:` forces a package. kata never downloads anything.
 * @throws KataError `pack-missing`.
 */
export function locatePack(cwd: string, workspace: string, source: string): LocatedPack {
  const folder = resolve(cwd, source);
  if (!source.startsWith("npm:") && isFolder(folder)) {
    const dir = canonicalPath(folder);
    const below = pathBelow(canonicalPath(workspace), dir) ?? "";
    return { dir, at: { folder: below === "" ? dir : withSlashes(below) } };
  }
  const npm = source.replace(/^npm:/, "");
  const dir = findPackage(workspace, npm);
  if (dir === undefined) throw new KataError("pack-missing", { source: npm });
  return { dir, at: { npm } };
}

/** The folder of a pack that was added; undefined when its package is not installed. */
export function folderOf(workspace: string, record: PackRecord): string | undefined {
  return "folder" in record
    ? resolve(workspace, record.folder)
    : findPackage(workspace, record.npm);
}

/** The folder or package name, for messages. */
export function sourceOf(record: PackRecord | LocatedPack["at"]): string {
  return "folder" in record ? record.folder : record.npm;
}

/** Searches node_modules as Node does, without running any code. */
function findPackage(workspace: string, name: string): string | undefined {
  if (!NPM_NAME.test(name)) return undefined;
  for (const dir of foldersUpward(workspace)) {
    const packageDir = join(dir, "node_modules", name);
    if (existsSync(join(packageDir, "package.json"))) return canonicalPath(packageDir);
  }
  return undefined;
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}
