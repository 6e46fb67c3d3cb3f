import { basename, delimiter, isAbsolute, join } from "node:path";
import { isSamePath, PACKAGE_ROOT, shellWord } from "../../../../graders/files/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";

const VERSION_NOTE = `

These paths name a version. If an upgrade removes it, install kata again if
necessary, and paste the new settings from: kata mcp --help`;

/** For each Node installer: the pattern of a versioned path, and the symlink that follows upgrades. */
const NODE_LINKS: Readonly<Record<string, readonly [RegExp, string]>> = {
  homebrew: [/\/Cellar\/([^/]+)\/[^/]+/, "/opt/$1"],
  fnm: [/node-versions([/\\])[^/\\]+[/\\]installation/, "aliases$1default"],
  mise: [/(installs[/\\]node[/\\]\d+)[.\d]+/, "$1"],
  nvm: [/versions\/node\/[^/]+/, "current"],
  scoop: [/(apps[/\\]nodejs[^/\\]*[/\\])[^/\\]+/, "$1current"],
  snap: [/(snap\/node\/)\d+/, "$1current"],
};

/** Folders on the PATH that last only as long as one shell or one command. */
const TEMPORARY_PATH = /fnm_multishells|node_modules|yarn--|xfs-/;

/**
 * Returns the settings to paste into each MCP client. Paths are absolute, because a desktop app has neither the
 * shell's PATH nor its working directory.
 */
export function clientSetup({ cwd, env }: CliContext): string {
  const command = lastingNodePath(process.execPath, env["PATH"]);
  const args = [join(PACKAGE_ROOT, "dist", "cli", "main.js"), "mcp", findWorkspace(cwd)];
  const words = [command, ...args].map(shellWord).join(" ");
  const json = (key: string, fields: object = {}): string =>
    JSON.stringify({ [key]: { kata: { ...fields, command, args } } });
  return `Your assistant starts this command, and talks to it over the Model Context
Protocol. These settings give it the work in your current folder. If a file
already lists servers, add only the "kata" entry.

Claude Desktop: Settings > Developer > Edit Config, then restart it
  ${json("mcpServers")}

Claude Code
  claude mcp add --scope user kata -- ${words}

Codex
  codex mcp add kata -- ${words}

Gemini CLI
  gemini mcp add --scope user kata ${words}

Cursor: ~/.cursor/mcp.json
  ${json("mcpServers", { type: "stdio" })}

VS Code: .vscode/mcp.json, or the command "MCP: Open User Configuration"
  ${json("servers", { type: "stdio" })}

Then tell your assistant: "Interview me with kata, as a senior candidate."
To watch the board while you talk: kata open${[command, PACKAGE_ROOT].some(namesVersion) ? VERSION_NOTE : ""}`;
}

/** Returns a symlink to this Node that survives upgrades, or else `execPath`. */
export function lastingNodePath(execPath: string, searchPath = ""): string {
  const links = Object.values(NODE_LINKS).map(([version, link]) => execPath.replace(version, link));
  const onPath = searchPath
    .split(delimiter)
    .filter(
      (folder) => namesVersion(execPath) && isAbsolute(folder) && !TEMPORARY_PATH.test(folder),
    )
    .map((folder) => join(folder, basename(execPath)));
  const isLink = (path: string): boolean => path !== execPath && isSamePath(path, execPath);
  return [...links, ...onPath].find(isLink) ?? execPath;
}

function namesVersion(path: string): boolean {
  return /\d+\.\d+\.\d+/.test(path);
}
