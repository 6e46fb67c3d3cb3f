import type { TestResult } from "../../workspace/api/model/connection.ts";
import type { ModelProgress } from "../../workspace/api/model/progress.ts";
import type { CallOptions } from "../../workspace/api/operation.ts";
import type { Ask } from "../client/ask.ts";
import type { Connection } from "../client/connection.ts";
import { contextLength } from "../client/context-length.ts";
import { type Conversation, takeStep } from "../client/take-step.ts";

export const TEST_TOOL = "confirm";

/** Has the model call a tool and read its result, as every feature does. It sends nothing of the user's. */
export async function testCall(
  connection: Connection,
  ask: Ask,
  options: CallOptions<ModelProgress>,
): Promise<TestResult> {
  const conversation = testConversation();
  const { calls } = await takeStep(ask, conversation, options);
  const callsTools = calls.some(({ name, input }) => name === TEST_TOOL && isObject(input));
  if (callsTools) await takeStep(ask, conversation, options);
  const contextTokens = (await contextLength(connection, options.signal)) ?? null;
  return { hasKey: connection.key !== undefined, callsTools, contextTokens };
}

export function testConversation(): Conversation {
  const tool = {
    name: TEST_TOOL,
    description: "Confirms that the connection works.",
    schema: { type: "object", properties: { word: { type: "string" } }, required: ["word"] },
    run: () => ({ text: "Confirmed. Reply with one word.", isError: false }),
  };
  return {
    instructions: "This is a test of the connection.",
    tools: [tool],
    messages: [{ role: "user", content: `Call the tool ${TEST_TOOL} with the word "ready".` }],
  };
}

function isObject(input: unknown): boolean {
  return typeof input === "object";
}
