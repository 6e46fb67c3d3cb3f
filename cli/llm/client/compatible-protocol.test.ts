import { expect, test, vi } from "vitest";
import { askOf, conversation, secondRequest } from "../fixtures/second-request.ts";
import { chunk, events, stubProvider } from "../fixtures/stub-provider.ts";
import { callOf, modelOf } from "./language-model.ts";
import { type Conversation, takeStep } from "./take-step.ts";

test("a compatible server is asked for its usage, and gets Gemini's thought signatures back", async () => {
  const signature = { extra_content: { google: { thought_signature: "signed" } } };
  const call = { index: 0, id: "c1", function: { name: "look_up", arguments: "{}" }, ...signature };
  const usage = {
    prompt_tokens: 100,
    completion_tokens: 5,
    prompt_tokens_details: { cached_tokens: 80 },
  };
  const { body, used } = await secondRequest(
    "compatible",
    "any",
    events([chunk({ tool_calls: [call] }, "tool_calls", { usage })]),
  );
  expect(body.stream_options).toEqual({ include_usage: true });
  expect(body.messages[2].tool_calls).toMatchObject([signature]);
  expect(used).toEqual({ input: 20, cached: 80, output: 5 });
});

test.for(['{"name": "us', "[1]", "null"])(
  "the arguments %s reach the tool as text, and the history has an object",
  async (sent) => {
    const call = { index: 0, id: "c1", function: { name: "look_up", arguments: sent } };
    const run = vi.fn(() => ({ text: "Not JSON.", isError: true }));
    const { body } = await secondRequest(
      "compatible",
      "any",
      events([chunk({ tool_calls: [call] }, "tool_calls")]),
      conversation(run),
    );
    expect(run).toHaveBeenCalledWith(sent);
    expect(body.messages.slice(2)).toMatchObject([
      { role: "assistant", tool_calls: [{ id: "c1", function: { arguments: "{}" } }] },
      { role: "tool", tool_call_id: "c1", content: "Not JSON." },
    ]);
  },
);

const detail = (format: string, fields: object) => ({ type: "reasoning.text", format, ...fields });
const SEALED = { type: "reasoning.encrypted", format: "google-gemini-v1", id: "c1", data: "x" };

test.for<[string, object[], object]>([
  [
    "llama.cpp",
    [{ reasoning_content: "H" }, { reasoning_content: "m" }],
    { reasoning_content: "Hm" },
  ],
  [
    "Ollama",
    [{ reasoning: "H" }, { reasoning: "m", reasoning_content: null }],
    { reasoning: "Hm" },
  ],
  [
    "Gemini through OpenRouter",
    [
      { reasoning: "Hm", reasoning_details: [detail("google-gemini-v1", { text: "Hm" })] },
      { reasoning_details: [SEALED] },
    ],
    { reasoning_details: [SEALED] },
  ],
  [
    "Claude through OpenRouter",
    [{ text: "H", signature: null }, { text: "m" }, { signature: "signed" }].map((piece) => ({
      reasoning_details: [detail("anthropic-claude-v1", piece)],
    })),
    { reasoning_details: [detail("anthropic-claude-v1", { text: "Hm", signature: "signed" })] },
  ],
])("%s gets its reasoning back in its own field", async ([, deltas, fields]) => {
  const reply = events([...deltas.map((it) => chunk(it)), chunk({ content: "Many." }, "stop")]);
  const { body } = await secondRequest("compatible", "any", reply);
  expect(body.messages[2]).toEqual({ role: "assistant", content: "Many.", ...fields });
});

test("a compatible server gets no message of the user right after a tool's result", async () => {
  const call = { index: 0, id: "c1", function: { name: "look_up", arguments: "{}" } };
  const { address, requests } = await stubProvider(
    events([chunk({ tool_calls: [call] }, "tool_calls")]),
  );
  const ask = askOf({ provider: "compatible", address, model: "any" });
  const talk: Conversation = conversation();
  await takeStep(ask, talk, {});
  talk.messages.push({ role: "user", content: "Wait." });
  await takeStep(ask, talk, {});
  expect(JSON.parse(requests[1]?.body ?? "").messages.slice(3)).toMatchObject([
    { role: "tool" },
    { role: "assistant", content: expect.stringMatching(/\w/) },
    { role: "user", content: "Wait." },
  ]);
});

test.for<[string, string, object | undefined]>([
  ["openrouter.ai", "anthropic/claude-next", { type: "ephemeral" }],
  ["openrouter.ai", "openai/gpt-5", undefined],
  ["other.invalid", "anthropic/claude-next", undefined],
])("%s is asked to cache for %s: %o", async ([host, model, mark]) => {
  const connection = { provider: "compatible", address: `https://${host}/v1`, model } as const;
  const offline = async () => new Response("data: [DONE]\n\n");
  const { request } = await modelOf(connection, offline).doStream(
    callOf("compatible", conversation()),
  );
  expect((request?.body as { cache_control?: object } | undefined)?.cache_control).toEqual(mark);
});

test("a blank reply adds no message to the history", async () => {
  const reply = events([chunk({ reasoning_content: "Hm." }), chunk({ content: "\n" }, "stop")]);
  const { body } = await secondRequest("compatible", "any", reply);
  expect(body.messages).toMatchObject([{ role: "system" }, { role: "user" }]);
});
