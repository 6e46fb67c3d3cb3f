import { KataError, withoutControls } from "../../../graders/model/index.ts";
import { runTool } from "../../mcp/run-tool.ts";
import type { Tool } from "../../mcp/tool.ts";
import type { ModelHost } from "../client/model-host.ts";
import type { ToolResult } from "../client/take-step.ts";

export interface InterviewHost extends ModelHost {
  readonly appRound: string;
}

/**
 * Runs a tool to its end, even if the user stops the model meanwhile. Only a refusal is written for
 * the model. Any other error can name the user's folders, so it is thrown, for the user alone.
 */
export async function callTool(
  { workspace, now, appRound }: InterviewHost,
  tool: Tool,
  input: unknown,
): Promise<ToolResult> {
  const { signal } = new AbortController();
  const call = { workspace, now, appRound, signal, lastBlocks: [], reportProgress: (): void => {} };
  const { text, isError, error } = await runTool(tool, call, input);
  if (isError && !(error instanceof KataError && error.code === "tool-refused")) throw error;
  return { text: withoutControls(text), isError };
}
