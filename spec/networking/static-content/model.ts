/** What `static-content` should answer, found by asking of each byte whether it is wanted. */
import type { StaticFile, StaticResponse } from "../../../katas/networking/static-content/stub.ts";
import { DATE, type Exchange, MODIFIED_AT_MS } from "./inputs.ts";

export interface Expected {
  readonly status: number;
  /** Undefined for a header that must be absent. */
  readonly headers: Record<string, string | undefined>;
  readonly body: number[];
}

/** Includes bytes that are not valid UTF-8. Like most `Buffer`s, it is a view of a larger buffer. */
export function bytesOf(size: number): Uint8Array {
  return new Uint8Array(size + 1).map((_, i) => (199 + i) % 251).subarray(1);
}

export function fileWith(changes: Partial<StaticFile>): StaticFile {
  return { body: bytesOf(10), contentType: "image/png", modifiedAtMs: MODIFIED_AT_MS, ...changes };
}

/** A response as plain values, which later changes to it do not reach. */
export function snapshot({ status, headers, body }: StaticResponse): object {
  return { status, headers: { ...headers }, body: [...body] };
}

export function expectedFor(exchange: Exchange, etag: string): Expected {
  const { fileSize, method } = exchange;
  const always = {
    etag,
    "last-modified": DATE,
    "cache-control": "no-cache",
    "content-range": undefined,
  };
  if ((exchange["if-none-match"] ?? exchange["if-modified-since"])?.means) {
    return { status: 304, headers: { ...always, "content-length": undefined }, body: [] };
  }

  const bytes = bytesOf(fileSize);
  const wanted =
    method === "GET" && exchange["if-range"]?.means !== false ? exchange.range?.means : undefined;
  const sent = [...bytes.keys()].filter((i) => wanted?.(i, fileSize) ?? true);
  const body = method === "GET" ? sent.map((i) => bytes[i]!) : [];
  const headers = {
    ...always,
    "content-type": "image/png",
    "accept-ranges": "bytes",
    "content-length": String(sent.length),
  };
  if (wanted === undefined) return { status: 200, headers, body };
  if (sent.length === 0)
    return { status: 416, headers: { "content-range": `bytes */${fileSize}` }, body };
  return {
    status: 206,
    headers: { ...headers, "content-range": `bytes ${sent[0]}-${sent.at(-1)}/${fileSize}` },
    body,
  };
}
