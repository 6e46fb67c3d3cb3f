import { z } from "zod";
import { oneLine } from "../../../graders/model/index.ts";
import type { Server } from "./connection.ts";
import { fetchJson } from "./fetch-json.ts";

export interface ListedModel {
  readonly name: string;
  readonly contextTokens: number | undefined;
}

const Tokens = z.int().positive().optional().catch(undefined);

/** OpenAI's format, with the fields for the context length of Anthropic, OpenRouter, vLLM and Groq. */
const Models = z.object({
  // Ollama sends null if it has no model.
  data: z
    .array(
      z.object({
        id: z.string(),
        max_input_tokens: Tokens,
        context_length: Tokens,
        max_model_len: Tokens,
        context_window: Tokens,
      }),
    )
    .nullable(),
});

const GoogleModels = z.object({
  models: z.array(
    z.object({
      name: z.string(),
      inputTokenLimit: Tokens,
      supportedGenerationMethods: z.array(z.string()).default([]),
    }),
  ),
});

/** The models that a server offers, up to the 1,000 that fit on one page of its API. */
export async function listModels(server: Server, signal?: AbortSignal): Promise<ListedModel[]> {
  const url = `${server.address}/models`;
  if (server.provider === "google") {
    const { models } = await fetchJson(server, `${url}?pageSize=1000`, GoogleModels, { signal });
    return models
      .filter((it) => it.supportedGenerationMethods.includes("generateContent"))
      .map((it) => ({
        name: oneLine(it.name.replace(/^models\//, "")),
        contextTokens: it.inputTokenLimit,
      }));
  }
  const query = server.provider === "anthropic" ? "?limit=1000" : "";
  const { data } = await fetchJson(server, url + query, Models, { signal });
  return (data ?? []).map((it) => ({
    name: oneLine(it.id),
    contextTokens:
      it.max_input_tokens ?? it.context_length ?? it.max_model_len ?? it.context_window,
  }));
}
