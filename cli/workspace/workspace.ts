import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeFolder } from "../../graders/index.ts";
import { cannotWrite } from "./write-problem.ts";

/** Where attempts are kept, below the workspace. */
export const ATTEMPTS = "attempts";
/** Where kata keeps its own files, below the workspace. */
export const STATE = ".kata";

/** The tests that `kata start` puts beside an attempt, and the names of tests in general. */
export const EXAMPLE_TESTS = "examples.test.ts";
export const TEST_FILE: RegExp = /\.(test|spec)\.[jt]s$/;

/** The nearest folder upwards that holds attempts/ or .kata/; else the folder itself. */
export function findWorkspace(cwd: string): string {
  return markedFolder(cwd) ?? cwd;
}

/** Makes a folder a workspace, so that grades of the attempts in it are kept there. */
export function claimWorkspace(dir: string): void {
  try {
    if (markedFolder(dir) === undefined) makeFolder(join(dir, STATE));
  } catch (error) {
    throw cannotWrite(join(dir, STATE), error);
  }
}

function markedFolder(from: string): string | undefined {
  for (let dir = from; ; dir = dirname(dir)) {
    if (existsSync(join(dir, ATTEMPTS)) || existsSync(join(dir, STATE))) return dir;
    if (dir === dirname(dir)) return undefined;
  }
}
