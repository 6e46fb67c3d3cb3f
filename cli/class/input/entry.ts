import { formatLimit } from "../../../graders/index.ts";

/** A file among the submissions, in a folder or an archive. Nothing is read until it is needed. */
export interface Entry {
  /** Relative, with slashes. A folder's ends with one. */
  readonly path: string;
  /** Why it will not be read, as the end of a sentence that begins with its name. */
  readonly refusal?: string;
  /** The content, or why there is none. */
  read(mostBytes: number): Promise<Buffer | string>;
}

export const LINK = "is a link, and links are never followed";

export function refusedEntry(path: string, refusal: string): Entry {
  return { path, refusal, read: () => Promise.resolve(refusal) };
}

export function tooLarge(mostBytes: number): string {
  return `is larger than ${formatLimit(mostBytes)}`;
}

/** What tools leave in a folder, and no student wrote. */
export function isClutter(name: string): boolean {
  return /^\.(?!\.?$)/.test(name) || name === "node_modules" || name === "__MACOSX";
}
