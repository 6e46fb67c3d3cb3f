import { execFileSync } from "node:child_process";

/** Git's output, or undefined if git, the repository or the requested object is missing. */
function git(cwd: string, args: readonly string[]): string | undefined {
  try {
    const options = { cwd, encoding: "utf8", stdio: "pipe", maxBuffer: 64 * 1024 * 1024 } as const;
    return execFileSync("git", args, options);
  } catch {
    return undefined;
  }
}

/** The merge base of HEAD and `base`. By default that is origin/main if it exists, or else HEAD. */
export function baseCommit(cwd: string, base?: string): string | undefined {
  const wanted = base === undefined ? ["origin/main", "HEAD"] : [base];
  for (const ref of wanted) {
    const commit = git(cwd, ["merge-base", ref, "HEAD"])?.trim();
    if (commit !== undefined) return commit;
  }
  return undefined;
}

/** Every file below `cwd` at a commit, relative to it. */
export function filesAt(cwd: string, commit: string): string[] {
  return git(cwd, ["ls-tree", "-r", "--name-only", commit])?.split("\n") ?? [];
}

/** The text of a file as it was at a commit. */
export function fileAt(cwd: string, commit: string, file: string): string | undefined {
  return git(cwd, ["show", `${commit}:./${file}`]);
}

/** The commits that changed a file, newest first. */
export function commitsOf(cwd: string, file: string, maxCount = -1): string[] {
  return git(cwd, ["rev-list", `--max-count=${maxCount}`, "HEAD", "--", file])?.match(/\w+/g) ?? [];
}

/** Files added, changed or removed since a commit, relative to `cwd`. Undefined outside a repository. */
export function changedFiles(cwd: string, commit: string): string[] | undefined {
  const changed = git(cwd, ["diff", "--name-only", "--no-renames", "--relative", commit]);
  const untracked = git(cwd, ["ls-files", "--others", "--exclude-standard"]);
  if (changed === undefined || untracked === undefined) return undefined;
  return [...new Set([...changed.split("\n"), ...untracked.split("\n")])].filter((it) => it !== "");
}

/** A commit's short hash, or undefined if there is no such commit. */
export function commitOf(cwd: string, ref: string): string | undefined {
  return git(cwd, [
    "rev-parse",
    "--short",
    "--verify",
    "--end-of-options",
    `${ref}^{commit}`,
  ])?.trim();
}
