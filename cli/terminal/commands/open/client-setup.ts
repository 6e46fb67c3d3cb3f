import { join } from "node:path";
import { PACKAGE_ROOT, shellWord } from "../../../../graders/files/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { lastingNodePath, namesVersion } from "./lasting-node-path.ts";

const VERSION_NOTE = `

These paths name a version. If an upgrade removes it, install kata again if
necessary, and paste the new settings from: kata mcp --help`;

/** What to paste into each MCP client. Paths are absolute: a desktop app has neither the shell's PATH nor its folder. */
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

Then tell your assistant: "Interview me with kata, at senior level."
To watch the board while you talk: kata open${[command, PACKAGE_ROOT].some(namesVersion) ? VERSION_NOTE : ""}`;
}
