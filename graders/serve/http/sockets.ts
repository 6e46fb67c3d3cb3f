import type { IncomingMessage, Server } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocketServer, type WebSocket } from "ws";
import { MAX_BYTES } from "../../model/input-limits.ts";
import type { ServePlan } from "../plan.ts";
import { mismatches } from "./bad-input.ts";
import { isFromOwnOrigin } from "./own-origin.ts";
import type { RequestMeter } from "./request-meter.ts";
import { parseArguments, type Router } from "./router.ts";

const HELLO_MS = 10_000;
/** A client that has this much unread is dropped, and catches up when it connects again. */
const MAX_UNSENT_BYTES = 16 * 1_024 * 1_024;
/** The reason for a close has at most 123 bytes, and a character here takes up to 3. */
const MAX_REASON_LENGTH = 41;
const CLOSE = { policy: 1_008, failed: 1_011, restart: 1_012 } as const;

/**
 * Serves the methods that take a socket, at `/api/<method>`. The client's first message is the method's
 * argument. It then gets `{ "message": … }` for each `socket.send`, and `{ "ready": <instance> }` when
 * the method has resolved. Returns the function that drops all clients.
 */
export function serveSockets(
  server: Server,
  { socketMethods, shapes }: Pick<ServePlan, "socketMethods" | "shapes">,
  router: Router,
  meter: RequestMeter,
): () => void {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_BYTES.servedRequest });
  server.on("upgrade", (request: IncomingMessage, stream: Duplex, head: Buffer) => {
    const method = socketMethods.find((name) => request.url === `/api/${name}`);
    stream.on("error", () => {});
    if (!isFromOwnOrigin(request)) stream.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    else if (method === undefined) stream.end("HTTP/1.1 404 Not Found\r\n\r\n");
    else sockets.handleUpgrade(request, stream, head, (client) => greet(client, method, request));
  });

  function greet(client: WebSocket, method: string, request: IncomingMessage): void {
    const silence = setTimeout(
      () => client.close(CLOSE.policy, "send the argument first"),
      HELLO_MS,
    );
    client.on("error", () => {}).once("close", () => clearTimeout(silence));
    client.once("message", (data: Buffer) => {
      clearTimeout(silence);
      const args = parseArguments(data.toString());
      const [mismatch] = mismatches(args, shapes[method]);
      if (args === undefined) client.close(CLOSE.policy, "the first message must be a JSON object");
      else if (mismatch !== undefined)
        client.close(CLOSE.policy, mismatch.slice(-MAX_REASON_LENGTH));
      else void connect(client, method, args, request);
    });
  }

  async function connect(
    client: WebSocket,
    method: string,
    args: object,
    request: IncomingMessage,
  ): Promise<void> {
    const instance = router.pick(request);
    const onDeath = (): void => client.close(CLOSE.restart, "the instance is down");
    if (instance === undefined) return onDeath();
    const send = (frame: object): void =>
      client.bufferedAmount > MAX_UNSENT_BYTES
        ? client.terminate()
        : client.send(JSON.stringify(frame));
    const closed = new Promise<void>((resolve) => client.once("close", () => resolve()));
    instance.onDeath.add(onDeath);
    void closed.then(() => instance.onDeath.delete(onDeath));
    const startMs = performance.now();
    try {
      await instance.call(method, args, { send: (message) => send({ message }), closed });
      meter.add(startMs, false);
      send({ ready: instance.slot + 1 });
    } catch {
      meter.add(startMs, true);
      client.close(CLOSE.failed, `${method} failed`);
    }
  }

  return () => sockets.clients.forEach((client) => client.terminate());
}
