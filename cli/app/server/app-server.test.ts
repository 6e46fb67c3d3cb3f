import { once } from "node:events";
import { type IncomingMessage, request, type RequestOptions } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { MAX_BYTES } from "../../../graders/model/input-limits.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";
import { serveApp } from "./app-server.ts";
import { Keys } from "./keys.ts";

async function served() {
  const keys = new Keys();
  const server = await serveApp(testWorkspace(), keys, 0);
  onTestFinished(() => server.close());
  const { port } = server;
  const get = async (options: RequestOptions) =>
    (
      (
        await once(request({ host: "127.0.0.1", port, ...options }).end(), "response")
      )[0] as IncomingMessage
    ).resume();
  const connect = async (key = keys.secret, headers = {}) => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/workspace?key=${key}`, { headers });
    await once(socket, "message");
    return socket;
  };
  return { keys, port, get, connect };
}

test("the workspace needs this run's secret, the server's own host and its own origin", async () => {
  const { keys, port, connect } = await served();
  await connect(keys.secret, { origin: `http://127.0.0.1:${port}` });
  for (const key of ["", new Keys().secret, keys.secret.slice(1)])
    await expect(connect(key)).rejects.toThrow("403");
  const foreign = [
    { origin: "https://example.test" },
    { origin: "null" },
    { origin: `http://127.0.0.1:${port + 1}` },
    { host: "example.test", origin: "http://example.test" },
  ];
  for (const headers of foreign) await expect(connect(keys.secret, headers)).rejects.toThrow("403");
});

test("the key on the browser's command line works once", async () => {
  const { keys, connect } = await served();
  const ticket = keys.issueTicket();
  await connect(ticket);
  await expect(connect(ticket)).rejects.toThrow("403");
});

test("HTTP serves only the built app, under a strict policy", async () => {
  const { get } = await served();
  const policy = (await get({ path: "/" })).headers["content-security-policy"];
  expect(policy).toMatch(/^default-src 'none'; script-src 'self';.*frame-ancestors 'none'/);
  expect(policy).not.toContain("unsafe");
  for (const path of [
    "/../catalog.json",
    "/%2e%2e/catalog.json",
    "/..\\catalog.json",
    "//main.js",
    "/workspace",
    `/${"a".repeat(999)}.js`,
  ])
    expect((await get({ path })).statusCode, path).toBe(404);
  expect((await get({ headers: { host: "example.test" } })).statusCode).toBe(403);
  expect((await get({ method: "POST" })).statusCode).toBe(405);
});

test("a bad call is refused, and a bad message closes only its own socket", async () => {
  const { connect } = await served();
  const socket = await connect();
  for (const [message, code] of [
    ["{", 1008],
    ["a".repeat(MAX_BYTES.appMessage + 1), 1009],
  ] as const) {
    const other = await connect();
    other.send(message);
    expect((await once(other, "close"))[0]).toBe(code);
  }
  for (const [id, operation] of ["files.constructor", "subscribe", "files.read"].entries()) {
    socket.send(JSON.stringify({ kind: "call", id, operation, input: { path: 1 } }));
    expect(JSON.parse((await once(socket, "message"))[0])).toMatchObject({
      id,
      refusal: { code: "bad-request" },
    });
  }
});

test("a port that is taken is named", async () => {
  const { keys, port } = await served();
  await expect(serveApp(testWorkspace(), keys, port)).rejects.toThrow(
    `Port ${port} cannot be used: another program`,
  );
});
