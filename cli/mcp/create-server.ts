import {
  McpServer,
  type ServerContext,
  type StandardSchemaWithJSON,
} from "@modelcontextprotocol/server";
import { packageVersion } from "../../graders/katas/index.ts";
import { withoutControls } from "../../graders/model/index.ts";
import { registerPrompts } from "./prompts.ts";
import { listedSchema } from "./protocol/read-arguments.ts";
import { textBlocks } from "./protocol/text-blocks.ts";
import { runTool } from "./run-tool.ts";
import { MCP_TOOLS } from "./tool-list.ts";
import type { Host, Tool, ToolCall } from "./tool.ts";
import { READ_BLOCK } from "./tools/read-block.ts";

const INSTRUCTIONS =
  "kata is practice for system-design interviews. To interview the user, call start_round; to review their design, read_design; to tutor them on a coding exercise (a kata), read_kata. Each returns your rules. Never supply an answer, and do not open kata's own files: they hold the solutions.";

/** @param running holds the calls under way, so that the caller can wait for them before it exits */
export function createServer(host: Host, running: Set<Promise<unknown>>): McpServer {
  const server = new McpServer(
    { name: "kata", version: packageVersion() },
    { instructions: INSTRUCTIONS },
  );
  let lastBlocks: readonly string[] = [];
  for (const tool of MCP_TOOLS) {
    const { name, title, description, isReadOnly } = tool;
    const annotations = {
      title,
      readOnlyHint: isReadOnly,
      destructiveHint: false,
      openWorldHint: false,
    };
    server.registerTool(
      name,
      { title, description, inputSchema: uncheckedSchema(tool), annotations },
      (input, context) => {
        // Runs calls in order of arrival, since a client may send a turn together with the drawing that quotes it.
        const result = Promise.all(running).then(async () => {
          const { text, isError } = await runTool(
            tool,
            { ...callOf(host, context), lastBlocks },
            input,
          );
          const blocks = textBlocks(withoutControls(text));
          if (blocks.length > 1 && tool !== READ_BLOCK) lastBlocks = blocks;
          const content = blocks.map((block) => ({ type: "text" as const, text: block }));
          return { content, ...(isError && { isError }) };
        });
        running.add(result);
        return result.finally(() => running.delete(result));
      },
    );
  }
  registerPrompts(server, host.workspace);
  return server;
}

/** A schema that the SDK lists but does not enforce. `readArguments` validates the arguments instead. */
function uncheckedSchema(tool: Tool): StandardSchemaWithJSON {
  const list = (): Record<string, unknown> => listedSchema(tool);
  const jsonSchema = { input: list, output: list };
  return {
    "~standard": { version: 1, vendor: "kata", validate: (value) => ({ value }), jsonSchema },
  };
}

function callOf(host: Host, { mcpReq }: ServerContext): Omit<ToolCall, "lastBlocks" | "warn"> {
  const { signal } = mcpReq;
  const progressToken = mcpReq._meta?.progressToken;
  let progress = 0;
  return {
    ...host,
    signal,
    reportProgress(message) {
      if (progressToken === undefined || signal.aborted) return;
      const params = { progressToken, progress: (progress += 1), message };
      // Ignores a failure, since the client may have disconnected.
      mcpReq.notify({ method: "notifications/progress", params }).catch(() => {});
    },
  };
}
