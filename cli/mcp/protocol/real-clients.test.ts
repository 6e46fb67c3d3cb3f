import { createInterface } from "node:readline";
import { PassThrough } from "node:stream";
import { serveStdio, StdioServerTransport } from "@modelcontextprotocol/server/stdio";
import { expect, onTestFinished, test } from "vitest";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";
import { createServer } from "../create-server.ts";

const request = (method: string, params?: unknown) => ({ method, params, jsonrpc: "2.0", id: 0 });
const hello = (protocolVersion: string, capabilities = {}) =>
  request("initialize", { protocolVersion, capabilities, clientInfo: { name: "a", version: "1" } });

function connect() {
  const [input, output] = [new PassThrough(), new PassThrough()];
  const host = { workspace: testWorkspace(), now: () => 0 };
  const server = serveStdio(() => createServer(host, new Set()), {
    transport: new StdioServerTransport(input, output),
  });
  onTestFinished(() => server.close());
  const answers = createInterface(output)[Symbol.asyncIterator]();
  const send = (message: object) => input.write(`${JSON.stringify(message)}\r\n`);
  const ask = async (message: object) => {
    send(message);
    return JSON.parse(String((await answers.next()).value));
  };
  return { send, ask };
}

const CODEX = {
  experimental: { "codex/auth-change": {} },
  extensions: { "codex/connection-lease": {} },
  elicitation: { form: {}, url: {} },
};

// Messages recorded from each client. Cline's are derived from its source code instead.
test.for([
  {
    client: "Gemini CLI 0.72",
    version: "2025-11-25",
    can: { roots: { listChanged: true } },
    extra: { wait_for_previous: true },
    meta: { progressToken: "c8392d5a" },
  },
  {
    client: "opencode 1.19",
    version: "2025-11-25",
    can: { roots: {} },
    meta: { progressToken: 2 },
  },
  { client: "Continue CLI 1.5", version: "2025-11-25" },
  { client: "Codex 0.177, on its second try,", version: "2025-06-18", can: CODEX },
  { client: "Cline 4.1", version: "2024-11-05" },
])("$client connects and calls a tool", async ({ version, can, extra, meta }) => {
  const { ask, send } = connect();
  expect((await ask(hello(version, can))).result.protocolVersion).toBe(version);
  send({ jsonrpc: "2.0", method: "notifications/initialized" });
  expect((await ask(request("prompts/list", {}))).result.prompts).toHaveLength(3);
  expect((await ask(request("tools/list"))).result.tools[0].name).toBe("start_round");
  const call = { name: "read_kata", arguments: { kata: "LRU Cache", ...extra }, _meta: meta };
  expect((await ask(request("tools/call", call))).result).toEqual({
    content: [{ type: "text", text: expect.stringMatching(/`kata start lru-cache`\.$/) }],
  });
  // opencode cancels every call that has ended.
  send({ jsonrpc: "2.0", method: "notifications/cancelled", params: { requestId: 0 } });
  expect((await ask({ ...request("ping"), id: 1 })).result).toEqual({});
});

test("Codex 0.177 calls a tool without a handshake", async () => {
  const { ask } = connect();
  const meta = {
    "io.modelcontextprotocol/protocolVersion": "2026-07-28",
    "io.modelcontextprotocol/clientInfo": { name: "codex-mcp-client", version: "0.177.3" },
    "io.modelcontextprotocol/clientCapabilities": CODEX,
  };
  expect(
    (await ask(request("server/discover", { _meta: meta }))).result.supportedVersions,
  ).toContain("2026-07-28");
  const call = {
    name: "next_in_plan",
    arguments: {},
    _meta: { ...meta, callId: "c1", progressToken: 1 },
  };
  expect((await ask(request("tools/call", call))).result.content[0].text).toContain(
    "Choose a plan",
  );
});
