import { realpathSync } from "node:fs";
import nodePath, { basename, dirname, join, resolve, type PlatformPath } from "node:path";

/*
 * One file has many names: through a link (macOS's /var), in another letter case (`c:\`), with a short
 * name (`PROGRA~1`) or with other separators. Paths are made canonical and compared only here.
 */

/** The one name that the disk has for a path. A part that does not exist yet is kept as written. */
export function canonicalPath(path: string): string {
  const absolute = resolve(path);
  // Only the native call corrects letter case, but it fails on some RAM disks and network drives.
  for (const realPath of [realpathSync.native, realpathSync]) {
    try {
      return realPath(absolute);
    } catch {}
  }
  const parent = dirname(absolute);
  return parent === absolute ? absolute : join(canonicalPath(parent), basename(absolute));
}

/** Whether two paths name the same file or folder. */
export function isSamePath(one: string, other: string): boolean {
  return pathBelow(canonicalPath(one), canonicalPath(other)) === "";
}

/** Whether a path leads to a folder or into it, once links are followed. */
export function isInside(folder: string, path: string): boolean {
  return pathBelow(canonicalPath(folder), canonicalPath(path)) !== undefined;
}

/**
 * The way from a folder down to a path, going by the names alone: empty for the folder itself, and
 * undefined for a path outside it or on another drive.
 */
export function pathBelow(
  folder: string,
  path: string,
  system: PlatformPath = nodePath,
): string | undefined {
  const way = system.relative(folder, path);
  return way.split(system.sep)[0] === ".." || system.isAbsolute(way) ? undefined : way;
}

/** A path as imports, vite, stack traces and stored files write it on every system. */
export function withSlashes(path: string, system: PlatformPath = nodePath): string {
  return path.replaceAll(system.sep, "/");
}
