import { basename, delimiter, isAbsolute, join } from "node:path";
import { isSamePath } from "../../../../graders/files/index.ts";

/** Where an installer keeps one version, and the link that it moves to the next. */
const LINKS: Readonly<Record<string, readonly [RegExp, string]>> = {
  homebrew: [/\/Cellar\/([^/]+)\/[^/]+/, "/opt/$1"],
  fnm: [/node-versions([/\\])[^/\\]+[/\\]installation/, "aliases$1default"],
  mise: [/(installs[/\\]node[/\\]\d+)[.\d]+/, "$1"],
  nvm: [/versions\/node\/[^/]+/, "current"],
  scoop: [/(apps[/\\]nodejs[^/\\]*[/\\])[^/\\]+/, "$1current"],
  snap: [/(snap\/node\/)\d+/, "$1current"],
};

/** Folders on the PATH that last only as long as one shell or one command. */
const TEMPORARY = /fnm_multishells|node_modules|yarn--|xfs-/;

/** A link to this Node that an upgrade keeps working, or else its own path. */
export function lastingNodePath(execPath: string, searchPath = ""): string {
  const links = Object.values(LINKS).map(([version, link]) => execPath.replace(version, link));
  const onPath = searchPath
    .split(delimiter)
    .filter((folder) => namesVersion(execPath) && isAbsolute(folder) && !TEMPORARY.test(folder))
    .map((folder) => join(folder, basename(execPath)));
  const isLink = (path: string): boolean => path !== execPath && isSamePath(path, execPath);
  return [...links, ...onPath].find(isLink) ?? execPath;
}

export function namesVersion(path: string): boolean {
  return /\d+\.\d+\.\d+/.test(path);
}
