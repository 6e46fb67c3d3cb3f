import type { Operation } from "./operation.ts";

export interface StorageStatus {
  /** False if the browser refuses storage. Work then lasts only as long as the tab. */
  readonly canSave: boolean;
  readonly hasWork: boolean;
  /** When each import replaced the work that was here, newest first. */
  readonly replacedAt: readonly string[];
}

export interface Imported {
  readonly fileCount: number;
  /** The folders that the zip lacks, of those that a workspace usually has or that held work here. */
  readonly missing: readonly string[];
  /** The files and folders of the zip that are not part of its workspace. */
  readonly leftOut: readonly string[];
}

/** Moves work between the browser's storage and an ordinary workspace. Only the static site has this. */
export interface StorageApi {
  readonly status: Operation<void, StorageStatus>;
  /** The current work, or the work that an import replaced. */
  readonly exportZip: Operation<{ readonly replacedAt?: string | undefined }, Blob>;
  /** Replaces the current work, and keeps it as a zip. */
  readonly importZip: Operation<Blob, Imported>;
}
