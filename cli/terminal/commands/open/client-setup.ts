import { join } from "node:path";
import { PACKAGE_ROOT, shellWord } from "../../../../graders/files/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";

/** What to paste into each MCP client. Paths are absolute: a desktop app has neither the shell's PATH nor its folder. */
export function clientSetup({ cwd }: CliContext): string {
  const command = process.execPath;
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

Cursor: ~/.cursor/mcp.json
  ${json("mcpServers", { type: "stdio" })}

VS Code: .vscode/mcp.json, or the command "MCP: Open User Configuration"
  ${json("servers", { type: "stdio" })}

Then tell your assistant: "Interview me with kata, at senior level."
To watch the board while you talk: kata open`;
}
