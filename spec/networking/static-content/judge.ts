/** Sends one request to a server, and compares the response with the model's. */
import { equal, holds, stringify } from "kata/harness";
import type * as Stub from "../../../katas/networking/static-content/stub.ts";
import type { Exchange } from "./inputs.ts";
import { expectedFor } from "./model.ts";

const ASKED = ["if-none-match", "if-modified-since", "if-range", "range"] as const;

export function judgeExchange(server: Stub.StaticServer, exchange: Exchange): void {
  const etag = tagOf(server);
  const asked = ASKED.flatMap((name) => {
    const text = exchange[name]?.text.replace("<etag>", () => etag);
    return text === undefined ? [] : [[name, text] as const];
  });
  const actual = server.handle({
    method: exchange.method,
    path: "/a",
    headers: Object.fromEntries(asked),
  });
  // RFC 9110 lets a server ignore any range of an empty file.
  const mayIgnore = exchange.fileSize === 0 && actual.status === 200;
  const { range: _, ...whole } = exchange;
  const { status, headers, body } = expectedFor(mayIgnore ? whole : exchange, etag);
  equal(actual.status, status, "the status");
  for (const [name, value] of Object.entries(headers)) equal(actual.headers[name], value, name);
  equal(actual.body.length, body.length, "the length of the body");
  const wrong = body.findIndex((byte, i) => actual.body[i] !== byte);
  if (wrong >= 0) equal(actual.body[wrong], body[wrong], `byte ${wrong} of the body`);
}

export function get(
  server: Stub.StaticServer,
  headers: Record<string, string | undefined> = {},
): Stub.StaticResponse {
  return server.handle({
    method: "GET",
    path: "/a",
    headers: { ...headers } as Record<string, string>,
  });
}

export function tagOf(server: Stub.StaticServer): string {
  const { etag = "" } = get(server).headers;
  holds(
    /^"[!#-~]+"$/.test(etag),
    "the etag",
    "visible ASCII between double quotes",
    stringify(etag),
  );
  return etag;
}
