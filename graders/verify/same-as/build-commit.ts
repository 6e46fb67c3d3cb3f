import { execFile } from "node:child_process";
import { existsSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { PACKAGE_ROOT } from "../../content/catalog/paths.ts";
import { makeScratchFolder, removeScratchFolder } from "../../content/files/scratch-folder.ts";
import { KataError } from "../../content/model/kata-error.ts";
import { checkOut, commitOf } from "../../grading/run/git.ts";

const run = promisify(execFile);

/** kata as it was at a commit, built in a temporary folder. */
export interface PastBuild {
  readonly commit: string;
  readonly root: string;
  remove(): void;
}

/**
 * Builds an earlier version of kata with the currently installed packages.
 * @throws KataError `bad-option` when there is no such commit, or it does not build.
 */
export async function buildCommit(ref: string): Promise<PastBuild> {
  const refuse = (why: string, cause?: unknown): KataError =>
    new KataError(
      "bad-option",
      { option: "--same-as", value: ref, why, command: "author verify" },
      cause,
    );
  const commit = commitOf(PACKAGE_ROOT, ref);
  if (commit === undefined) throw refuse("there is no git repository with such a commit here");
  const root = makeScratchFolder("same-as");
  const remove = (): void => removeScratchFolder(root);
  try {
    checkOut(PACKAGE_ROOT, commit, root);
    symlinkSync(join(PACKAGE_ROOT, "node_modules"), join(root, "node_modules"), "junction");
    const compiler = join(root, "node_modules/typescript/bin/tsc");
    if (!existsSync(compiler)) throw new Error("typescript is not installed");
    await run(process.execPath, [compiler, "-p", "tsconfig.build.json"], { cwd: root });
    return { commit, root, remove };
  } catch (error) {
    remove();
    throw refuse("that commit does not build with the packages that are installed here", error);
  }
}
