import {
  CLIENT_INFO_META_KEY,
  McpServer,
  type ServerContext,
  type StandardSchemaWithJSON,
} from "@modelcontextprotocol/server";
import { packageVersion } from "../../graders/katas/index.ts";
import { withoutControls } from "../../graders/model/index.ts";
import { carryingTurns } from "./carried-turns.ts";
import { errorText } from "./error-text.ts";
import { registerPrompts } from "./prompts.ts";
import { listedSchema, readArguments } from "./protocol/read-arguments.ts";
import { cutsLongBlocks, textBlocks } from "./protocol/text-blocks.ts";
import { type Host, paragraphs, type Tool, type ToolCall } from "./tool.ts";
import { COMPUTE } from "./tools/compute.ts";
import { DRAW } from "./tools/draw.ts";
import { FINISH_ROUND } from "./tools/finish-round.ts";
import { GRADE_KATA } from "./tools/grade-kata.ts";
import { LOOK_UP } from "./tools/look-up.ts";
import { NEXT_IN_PLAN } from "./tools/next-in-plan.ts";
import { NEXT_QUESTION } from "./tools/next-question.ts";
import { READ_BLOCK } from "./tools/read-block.ts";
import { READ_DESIGN } from "./tools/read-design.ts";
import { READ_KATA } from "./tools/read-kata.ts";
import { RECORD_TURN } from "./tools/record-turn.ts";
import { START_ROUND } from "./tools/start-round.ts";
import { TAKE_HINT } from "./tools/take-hint.ts";

const TOOLS: readonly Tool[] = [
  START_ROUND,
  carryingTurns(RECORD_TURN),
  carryingTurns(LOOK_UP),
  carryingTurns(DRAW),
  READ_DESIGN,
  carryingTurns(COMPUTE),
  carryingTurns(NEXT_QUESTION),
  carryingTurns(FINISH_ROUND),
  READ_KATA,
  GRADE_KATA,
  carryingTurns(TAKE_HINT),
  NEXT_IN_PLAN,
  READ_BLOCK,
];

const INSTRUCTIONS =
  "kata is practice for system-design interviews. To interview the user, call start_round; to review their design, read_design; to tutor them on a coding exercise (a kata), read_kata. Each returns your rules. Never supply an answer, and do not open kata's own files: they hold the solutions.";

/** @param running holds the calls under way, so that the caller can wait for them before it exits */
export function createServer(host: Host, running: Set<Promise<unknown>>): McpServer {
  const server = new McpServer(
    { name: "kata", version: packageVersion() },
    { instructions: INSTRUCTIONS },
  );
  let lastBlocks: readonly string[] = [];
  for (const tool of TOOLS) {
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
        // In order of arrival: a client may send a turn together with the drawing that quotes it.
        const result = Promise.all(running).then(async () => {
          const { text, isError } = await runTool(
            tool,
            { ...callOf(host, context), lastBlocks },
            input,
          );
          const whole = withoutControls(text);
          const blocks = textBlocks(whole);
          if (blocks.length > 1 && tool !== READ_BLOCK) lastBlocks = blocks;
          const sent = cutsLongBlocks(clientName(server, context)) ? blocks : [whole];
          const content = sent.map((block) => ({ type: "text" as const, text: block }));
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

/** Since the protocol of 2026-07-28, a client names itself in each request. Before, it did so once. */
function clientName({ server }: McpServer, { mcpReq }: ServerContext): string | undefined {
  const envelope: { [CLIENT_INFO_META_KEY]?: { name: string } } = mcpReq.envelope ?? {};
  return (envelope[CLIENT_INFO_META_KEY] ?? server.getClientVersion())?.name;
}

/** The SDK lists this schema, and leaves the check to `readArguments`. */
function uncheckedSchema(tool: Tool): StandardSchemaWithJSON {
  const list = (): Record<string, unknown> => listedSchema(tool);
  const jsonSchema = { input: list, output: list };
  return {
    "~standard": { version: 1, vendor: "kata", validate: (value) => ({ value }), jsonSchema },
  };
}

async function runTool(
  tool: Tool,
  call: Omit<ToolCall, "warn">,
  sent: unknown,
): Promise<{ text: string; isError: boolean }> {
  const warnings = new Set<string | undefined>();
  // Nobody reads the server's stderr.
  const unsubscribe = call.workspace.subscribe((event) => {
    if (event.kind === "warning" && event.isUnsaved)
      warnings.add(`Tell the user:\n${event.headline}\n${event.detail}`);
  });
  try {
    call.signal.throwIfAborted();
    const { input, warning } = readArguments(tool, sent);
    warnings.add(warning);
    const result = await tool.run({ ...call, warn: (text) => warnings.add(text) }, input);
    return { text: paragraphs(result, ...warnings), isError: false };
  } catch (error) {
    return { text: paragraphs(errorText(error), ...warnings), isError: true };
  } finally {
    unsubscribe();
  }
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
      // The client may have gone.
      mcpReq.notify({ method: "notifications/progress", params }).catch(() => {});
    },
  };
}
