import { type CallToolResult, McpServer, type ServerContext } from "@modelcontextprotocol/server";
import { packageVersion } from "../../graders/katas/index.ts";
import { withoutControls } from "../../graders/model/index.ts";
import { errorText } from "./error-text.ts";
import { registerPrompts } from "./prompts.ts";
import type { Host, Tool, ToolCall } from "./tool.ts";
import { COMPUTE } from "./tools/compute.ts";
import { DRAW } from "./tools/draw.ts";
import { FINISH_ROUND } from "./tools/finish-round.ts";
import { GRADE_KATA } from "./tools/grade-kata.ts";
import { LOOK_UP } from "./tools/look-up.ts";
import { NEXT_IN_PLAN } from "./tools/next-in-plan.ts";
import { NEXT_QUESTION } from "./tools/next-question.ts";
import { READ_DESIGN } from "./tools/read-design.ts";
import { READ_KATA } from "./tools/read-kata.ts";
import { RECORD_TURN } from "./tools/record-turn.ts";
import { START_ROUND } from "./tools/start-round.ts";
import { TAKE_HINT } from "./tools/take-hint.ts";

const TOOLS: readonly Tool[] = [
  START_ROUND,
  RECORD_TURN,
  LOOK_UP,
  DRAW,
  READ_DESIGN,
  COMPUTE,
  NEXT_QUESTION,
  FINISH_ROUND,
  READ_KATA,
  GRADE_KATA,
  TAKE_HINT,
  NEXT_IN_PLAN,
];

const INSTRUCTIONS =
  "kata is the user's practice for system-design interviews. You talk, and kata computes. To interview the user, call start_round. To review their design, call read_design with its worksheet. To tutor them on a coding exercise (a kata), call read_kata. Each returns the rules for that role. Quote only figures that kata gave you, never supply an answer, and do not open kata's own files: they hold the solutions.";

/** @param running holds the calls under way, so that the caller can wait for them before it exits */
export function createServer(host: Host, running: Set<Promise<unknown>>): McpServer {
  const server = new McpServer(
    { name: "kata", version: packageVersion() },
    { instructions: INSTRUCTIONS },
  );
  for (const tool of TOOLS) {
    const { name, title, description, input: inputSchema, isReadOnly } = tool;
    const annotations = {
      title,
      readOnlyHint: isReadOnly,
      destructiveHint: false,
      idempotentHint: isReadOnly,
      openWorldHint: false,
    };
    server.registerTool(
      name,
      { title, description, inputSchema, annotations },
      (input, context) => {
        // In order of arrival: a client may send a turn together with the drawing that quotes it.
        const result = Promise.all(running).then(() => runTool(tool, callOf(host, context), input));
        running.add(result);
        return result.finally(() => running.delete(result));
      },
    );
  }
  registerPrompts(server, host.workspace);
  return server;
}

async function runTool(
  tool: Tool,
  call: ToolCall,
  input: Record<string, unknown>,
): Promise<CallToolResult> {
  const resultOf = (text: string): CallToolResult => ({
    content: [{ type: "text", text: withoutControls(text) }],
  });
  try {
    call.signal.throwIfAborted();
    return resultOf(await tool.run(call, input));
  } catch (error) {
    return { ...resultOf(errorText(error)), isError: true };
  }
}

function callOf(host: Host, { mcpReq }: ServerContext): ToolCall {
  const { signal } = mcpReq;
  const progressToken = mcpReq._meta?.progressToken;
  let progress = 0;
  return {
    ...host,
    signal,
    reportProgress(message) {
      if (progressToken === undefined || signal.aborted) return;
      const params = { progressToken, progress: (progress += 1), message };
      // The client may have gone.
      mcpReq.notify({ method: "notifications/progress", params }).catch(() => {});
    },
  };
}
