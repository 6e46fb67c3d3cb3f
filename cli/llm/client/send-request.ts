import { createAnthropic } from "@ai-sdk/anthropic";
import { createGoogleGenerativeAI } from "@ai-sdk/google";
import { createOpenAI } from "@ai-sdk/openai";
import { createOpenAICompatible } from "@ai-sdk/openai-compatible";
import { jsonSchema, type LanguageModel, streamText } from "ai";
import { KataError } from "../../../graders/model/index.ts";
import type { ConnectedModel } from "../../workspace/api/model/connection.ts";
import type { Ask, ModelReply } from "./ask.ts";

export interface Connection extends ConnectedModel {
  readonly key?: string | undefined;
}

export async function sendRequest(
  connection: Connection,
  ...[{ instructions, messages, tools }, { signal, onUpdate }]: Parameters<Ask>
): Promise<ModelReply> {
  onUpdate?.({ doing: "thinking" });
  const result = streamText({
    model: modelOf(connection),
    system: instructions,
    messages: [...messages],
    tools: Object.fromEntries(
      tools.map(({ name, description, schema }) => [
        name,
        { description, inputSchema: jsonSchema(schema) },
      ]),
    ),
    ...(signal && { abortSignal: signal }),
    maxRetries: 0,
    onError: () => {},
  });
  for await (const part of result.fullStream)
    if (part.type === "error")
      throw new KataError("model-failed", {
        host: new URL(connection.address).host,
        why: "it answered with an error",
        next: "Try again.",
      });
  signal?.throwIfAborted();
  const calls = await result.toolCalls;
  return {
    text: (await result.text).trim(),
    calls: calls.map((it) => ({ id: it.toolCallId, name: it.toolName, input: it.input })),
    messages: (await result.response).messages.filter(({ role }) => role === "assistant"),
  };
}

function modelOf({ provider, address, key = "", model }: Connection): LanguageModel {
  const settings = { baseURL: address, apiKey: key };
  if (provider === "openai") return createOpenAI(settings)(model);
  if (provider === "anthropic") return createAnthropic(settings)(model);
  if (provider === "google") return createGoogleGenerativeAI(settings)(model);
  return createOpenAICompatible({ ...settings, name: "own", includeUsage: true })(model);
}
