import { existsSync } from "node:fs";
import { join } from "node:path";
import { cannotWrite } from "../files/describe-file-error.ts";
import { foldersUpward } from "../files/folders-upward.ts";
import { makeFolder } from "../files/make-folder.ts";

/** The workspace folder that holds attempts. */
export const ATTEMPTS = "attempts";
/** The workspace folder that holds kata's own files. */
export const STATE = ".kata";
/** The folders in which kata keeps a user's work. */
export const WORK_FOLDERS: readonly string[] = [
  STATE,
  ATTEMPTS,
  "worksheets",
  "mocks",
  "interviews",
  "repairs",
];

/** The tests that `kata start` puts beside an attempt, and the names of tests in general. */
export const EXAMPLE_TESTS = "examples.test.ts";
export const TEST_FILE: RegExp = /\.(test|spec)\.[jt]s$/;
export const PYTHON_TEST_FILE: RegExp = /(^|[\\/])test_[^\\/]*\.py$/;

/** The nearest enclosing folder that holds attempts/ or .kata/, or else `cwd` itself. */
export function findWorkspace(cwd: string): string {
  return markedFolder(cwd) ?? cwd;
}

/**
 * Makes a folder a workspace, unless it is inside one, so that its attempts' grades are stored
 * there.
 */
export function claimWorkspace(dir: string): void {
  try {
    if (markedFolder(dir) === undefined) makeFolder(join(dir, STATE));
  } catch (error) {
    throw cannotWrite(join(dir, STATE), error);
  }
}

export function isWorkspace(dir: string): boolean {
  return existsSync(join(dir, ATTEMPTS)) || existsSync(join(dir, STATE));
}

function markedFolder(from: string): string | undefined {
  return foldersUpward(from).find(isWorkspace);
}
