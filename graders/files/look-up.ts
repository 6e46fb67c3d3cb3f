import { readdirSync, type Stats, statSync } from "node:fs";

/* For code that passes over what it cannot use, be it missing, forbidden, or behind a broken link. */

export function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

export function isFile(path: string): boolean {
  return statsOf(path)?.isFile() === true;
}

/** Sorted. */
export function namesIn(folder: string): string[] {
  try {
    return statsOf(folder) === undefined ? [] : readdirSync(folder).sort();
  } catch {
    return [];
  }
}
