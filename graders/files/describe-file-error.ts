import { KataError } from "../model/kata-error.ts";

/** What went wrong, and when or how to retry. */
type Problem = readonly [why: string, how: string];

const DENIED: Problem = ["permission denied", "once you may write to it and to its folder"];
const IN_THE_WAY: Problem = ["a file is in the way of a folder", "after you move that file away"];
const PROBLEMS: Readonly<Record<string, Problem>> = {
  EACCES: DENIED,
  EPERM: DENIED,
  EROFS: ["the disk is read-only", "on a writable disk"],
  ENOSPC: ["the disk is full", "after you free some space"],
  EDQUOT: ["your disk quota is used up", "after you free some space"],
  EFBIG: ["it would be larger than a file may be here", "with a higher limit, or on another disk"],
  EBUSY: ["another program is using it", "after you close that program"],
  ENOTDIR: IN_THE_WAY,
  EEXIST: IN_THE_WAY,
  EISDIR: ["a folder has that name", "with another name, or after you move that folder away"],
  ENXIO: ["it is a pipe, a socket or a device", "after you move it away"],
  ENOTEMPTY: ["another program created it first", "after that program has finished"],
  ENOENT: ["the folder does not exist", "after you create the folder"],
  ENAMETOOLONG: ["the name is too long", "with a shorter name"],
  ELOOP: ["its symbolic links form a loop", "after you fix or remove the link"],
};

/** Describes a file system error in plain words. */
export function describeFileError(error: unknown): string {
  return problemOf(error)[0];
}

/** Converts a file system error to `cannot-write`. Any other error is returned unchanged. */
export function cannotWrite(file: string, error: unknown): unknown {
  if ((error as NodeJS.ErrnoException).code === undefined || error instanceof KataError)
    return error;
  return writeError(file, problemOf(error), error);
}

/** Why a write failed and what to do, in whole sentences. */
export function explainWriteError(file: string, error: unknown): string {
  const { message, hint } = writeError(file, problemOf(error));
  return `${message} ${hint}`;
}

/** The error to throw instead of overwriting a user's file. */
export function wouldOverwrite(file: string): KataError {
  const why = "it would overwrite a file that kata did not write";
  return writeError(file, [why, "with another name, or after you move that file away"]);
}

function problemOf(error: unknown): Problem {
  const { code = "", message } = error as NodeJS.ErrnoException;
  return PROBLEMS[code] ?? [message, "after you check the path and the disk"];
}

function writeError(file: string, [why, how]: Problem, cause?: unknown): KataError {
  return new KataError("cannot-write", { file, why, how: ` ${how}` }, cause);
}
