import type { Operation } from "./operation.ts";

export interface FileText {
  /** Relative to the workspace, with forward slashes. */
  readonly path: string;
  /** With "\n" for line breaks, whatever the file uses. */
  readonly text: string;
}

/** The files that a user edits: attempts and worksheets. */
export interface FilesApi {
  /** Sends a warning to the subscribers for whatever cannot be saved or read. */
  readonly check: Operation<void, void>;
  /** Null if there is no such file. */
  readonly read: Operation<{ readonly path: string }, string | null>;
  /** Writes only if the file is missing or still holds `base`. Returns what the file holds afterwards. */
  readonly write: Operation<FileText & { readonly base: string | null }, string>;
  /** Stores a version that is not in the file, and returns where. The same `label` replaces that copy. */
  readonly keepCopy: Operation<FileText & { readonly label: string }, string>;
}
