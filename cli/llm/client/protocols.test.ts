import { expect, onTestFinished, test, vi } from "vitest";
import { startMockModel } from "../../dev/e2e/mock-model.ts";
import { listedSchema } from "../../mcp/protocol/read-arguments.ts";
import { COMPUTE } from "../../mcp/tools/compute.ts";
import { DRAW } from "../../mcp/tools/draw.ts";
import { FINISH_ROUND } from "../../mcp/tools/finish-round.ts";
import { LOOK_UP } from "../../mcp/tools/look-up.ts";
import { NEXT_QUESTION } from "../../mcp/tools/next-question.ts";
import { READ_DESIGN } from "../../mcp/tools/read-design.ts";
import { TAKE_HINT } from "../../mcp/tools/take-hint.ts";
import type { Provider } from "../../workspace/api/model/connection.ts";
import { chunk, events, type Responder, stubProvider } from "../fixtures/stub-provider.ts";
import type { Ask } from "./ask.ts";
import type { Connection } from "./connection.ts";
import { callOf, modelOf } from "./language-model.ts";
import { sendRequest } from "./send-request.ts";
import { type Conversation, takeStep } from "./take-step.ts";
import type { Tokens } from "./tokens.ts";

const PROVIDERS = ["openai", "anthropic", "google", "compatible"] as const;

function askOf(connection: Connection, counted: Partial<Tokens>[] = []): Ask {
  const reserve = () => (used: Partial<Tokens>) => void counted.push(used);
  return (request, options) => sendRequest(connection, request, { ...options, reserve });
}

function conversation(run = (_input: unknown) => ({ text: "It is 42.", isError: false })) {
  const schema = { type: "object", properties: { name: { type: "string" } } };
  return {
    instructions: "Be brief.",
    tools: [{ name: "look_up", description: "Finds a number.", schema, run }],
    messages: [{ role: "user", content: "How many?" }],
  } satisfies Conversation;
}

/** Gives the same reply twice, and returns the second request, which has the first reply in its history. */
async function secondRequest(
  provider: Provider,
  model: string,
  reply: Responder,
  talk: Conversation = conversation(),
) {
  const { address, requests } = await stubProvider(reply);
  const counted: Partial<Tokens>[] = [];
  const ask = askOf({ provider, address, model, key: "secret" }, counted);
  await takeStep(ask, talk, {});
  await takeStep(ask, talk, {});
  return { path: requests[1]?.path, body: JSON.parse(requests[1]?.body ?? ""), used: counted[0] };
}

test.for(PROVIDERS)(
  "%s: a tool call, its result and a reply, with nothing printed",
  async (provider) => {
    const mock = await startMockModel();
    onTestFinished(mock.stop);
    const printers = [
      vi.spyOn(console, "warn"),
      vi.spyOn(console, "error"),
      vi.spyOn(process, "emitWarning"),
    ];
    onTestFinished(() => void vi.restoreAllMocks());
    const address = mock.connection.address + (provider === "google" ? "beta" : "");
    const ask = askOf({ provider, address, model: "mock", key: "secret" });
    const run = vi.fn(() => ({ text: "It is 42.", isError: false }));
    const talk = conversation(run);
    // By default, the mock ends Gemini's tool calls with a reason that Gemini does not have.
    const toolCalls = [{ name: "look_up", arguments: '{"name":"users"}' }];
    mock.server.addFixture({
      match: { predicate: () => run.mock.calls.length === 0 },
      response: { toolCalls, ...(provider === "google" && { finishReason: "stop" }) },
    });

    await takeStep(ask, talk, {});
    mock.will(({ messages }) => `I read: ${JSON.stringify(messages.at(-1)?.content)}`);
    const { text } = await takeStep(ask, talk, {});

    expect(run.mock.calls).toEqual([[{ name: "users" }]]);
    expect(text).toMatch(/^I read: .*It is 42\./);
    expect(printers.flatMap((printer) => printer.mock.calls)).toEqual([]);
  },
);

test("OpenAI stores nothing, and gets its encrypted reasoning back", async () => {
  const reasoning = { type: "reasoning", id: "rs_1", encrypted_content: "sealed" };
  const call = {
    type: "function_call",
    id: "fc_1",
    call_id: "c1",
    name: "look_up",
    arguments: "{}",
    status: "completed",
  };
  const usage = {
    input_tokens: 100,
    input_tokens_details: { cached_tokens: 80 },
    output_tokens: 5,
  };
  const { path, body, used } = await secondRequest(
    "openai",
    "gpt-5",
    events([
      {
        type: "response.output_item.added",
        output_index: 0,
        item: { ...reasoning, encrypted_content: null },
      },
      { type: "response.output_item.done", output_index: 0, item: reasoning },
      { type: "response.output_item.added", output_index: 1, item: call },
      { type: "response.output_item.done", output_index: 1, item: call },
      { type: "response.completed", response: { usage } },
    ]),
  );
  expect(path).toBe("/v1/responses");
  expect(body).toMatchObject({
    store: false,
    include: ["reasoning.encrypted_content"],
    tools: [{ strict: false }],
  });
  expect(body.input.slice(2)).toMatchObject([
    { type: "reasoning", encrypted_content: "sealed" },
    { type: "function_call", call_id: "c1" },
    { type: "function_call_output", call_id: "c1", output: "It is 42." },
  ]);
  expect(used).toEqual({ input: 20, cached: 80, output: 5 });
});

test("Anthropic caches the instructions and the conversation, and gets its signed thinking back", async () => {
  const usage = { input_tokens: 3, cache_creation_input_tokens: 17, cache_read_input_tokens: 80 };
  const { body, used } = await secondRequest(
    "anthropic",
    "claude-next",
    events([
      { type: "message_start", message: { usage } },
      { type: "content_block_start", index: 0, content_block: { type: "thinking", thinking: "" } },
      {
        type: "content_block_delta",
        index: 0,
        delta: { type: "signature_delta", signature: "signed" },
      },
      { type: "content_block_stop", index: 0 },
      { type: "content_block_start", index: 1, content_block: { type: "text", text: "" } },
      { type: "content_block_stop", index: 1 },
      {
        type: "content_block_start",
        index: 2,
        content_block: { type: "tool_use", id: "c1", name: "look_up", input: {} },
      },
      { type: "content_block_stop", index: 2 },
      { type: "message_delta", delta: { stop_reason: "tool_use" }, usage: { output_tokens: 5 } },
      { type: "message_stop" },
    ]),
  );
  const cached = { cache_control: { type: "ephemeral" } };
  expect(body).toMatchObject({ max_tokens: 16_000, system: [cached] });
  expect(body.messages.slice(1)).toMatchObject([
    {
      content: [
        { type: "thinking", signature: "signed" },
        { type: "tool_use", id: "c1" },
      ],
    },
    { content: [{ type: "tool_result", ...cached }] },
  ]);
  expect(body.tools[0]).not.toHaveProperty("eager_input_streaming");
  expect(JSON.stringify(body).match(/cache_control/g)).toHaveLength(2);
  expect(used).toEqual({ input: 20, cached: 80, output: 5 });
});

const GEMINI_CALL = events([
  {
    candidates: [
      {
        content: {
          parts: [{ functionCall: { name: "look_up", args: {} }, thoughtSignature: "signed" }],
        },
        finishReason: "STOP",
      },
    ],
    usageMetadata: {
      promptTokenCount: 100,
      cachedContentTokenCount: 80,
      candidatesTokenCount: 2,
      thoughtsTokenCount: 3,
    },
  },
]);

test("Gemini gets its thought signatures back", async () => {
  const { body, used } = await secondRequest("google", "gemini-3-pro", GEMINI_CALL);
  expect(body.contents[1].parts).toMatchObject([{ thoughtSignature: "signed" }]);
  expect(used).toEqual({ input: 20, cached: 80, output: 5 });
});

test("Gemini gets our tools' schemas in the part of OpenAPI that it accepts", async () => {
  const ours = [COMPUTE, DRAW, FINISH_ROUND, LOOK_UP, NEXT_QUESTION, READ_DESIGN, TAKE_HINT];
  const run = () => ({ text: "Done.", isError: false });
  const tools = ours.map((tool) => ({ ...tool, schema: listedSchema(tool), run }));
  const { body } = await secondRequest("google", "gemini-3-pro", GEMINI_CALL, {
    ...conversation(),
    tools,
  });
  const declarations: { parameters: Schema }[] = body.tools[0].functionDeclarations;
  const schemas = declarations.flatMap(({ parameters }) => schemasIn(parameters));
  expect(schemas.length).toBeGreaterThan(30);
  expect(schemas.filter((schema) => !isForGemini(schema))).toEqual([]);
});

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

interface Schema {
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
}

function schemasIn(schema: Schema): Schema[] {
  const { items = [], anyOf = [], properties = {} } = schema;
  return [schema, ...[items, anyOf, Object.values(properties)].flat().flatMap(schemasIn)];
}

function isForGemini(schema: Schema): boolean {
  const known = /^(type|description|nullable|enum|items|properties|required|anyOf)$/;
  if (!Object.keys(schema).every((key) => known.test(key))) return false;
  if (schema.enum?.some((it) => typeof it !== "string" || it === "")) return false;
  if (schema.type === "array") return schema.items !== undefined;
  if (schema.type === "object") return Object.keys(schema.properties ?? {}).length > 0;
  return schema.type !== undefined || schema.anyOf !== undefined;
}
