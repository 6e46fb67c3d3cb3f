import { contentOf, createBlob } from "../harness/system/blob.ts";

/** A result as plain data. A blob stands for a large file, and becomes `{ "$blob": <what it holds> }`. */
export function toWire(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  const content = contentOf(value);
  if (content !== undefined) return { $blob: content };
  if (Array.isArray(value)) return value.map(toWire);
  return Object.fromEntries(Object.entries(value).map(([key, it]) => [key, toWire(it)]));
}

/** Parses JSON, with its blobs. */
export function fromWire(text: string): unknown {
  return JSON.parse(text, (_, value: { $blob?: object } | null) =>
    value?.$blob === undefined ? value : createBlob(value.$blob),
  );
}
