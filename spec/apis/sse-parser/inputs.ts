/** Streams of `sse-parser`. In their text, `<ff>` stands for the raw byte 0xff. */
import fc from "fast-check";
import { neighbors, withSweep } from "kata/harness";

const NAMES = ["data", "data", "data", "data", "id", "id", "event", "event", "", "Data", "datas"];
const VALUES = ["a", "", "7", " b ", "c: d", "\ta", "é😀"];
const ODD_NAMES = ["data", "id", "event", "data ", " data", "\ufeffdata", "constructor"];
const ODD_VALUES = ["a", "\0", "\ufeff", "\u2028", "<ff>", "<e2><82>"];

export function streams(endings: string[], names = NAMES, values = VALUES): fc.Arbitrary<string> {
  const name = fc.constantFrom(...names);
  const field = fc.tuple(name, fc.constantFrom(":", ": "), fc.constantFrom(...values));
  const text = fc.oneof(
    { weight: 6, arbitrary: field.map((parts) => parts.join("")) },
    { weight: 3, arbitrary: fc.constant("") },
    name,
    fc.constantFrom("retry: 30", "retry:0"),
  );
  const line = fc.tuple(text, fc.constantFrom(...endings)).map((parts) => parts.join(""));
  return fc.array(line, { maxLength: 14, size: "max" }).map((lines) => lines.join(""));
}

export const anyStreams = streams(["\n", "\r\n", "\r"]);
/** Also tries the neighbors of each kind of line, in a block that shows what the line did. */
export const streamsWithNeighbors = withSweep(streams(["\n", "\r\n", "\r"]), () =>
  ["data: a", "event: a", "id: 7", ":"]
    .flatMap(neighbors)
    .map((line) => `${line}\ndata: b\n\n`)
    .concat(neighbors("").map((line) => `data: a\n${line}\ndata: b\n\n`)),
);
const oddStreams = fc
  .tuple(
    fc.constantFrom("", "\ufeff", "\ufeff\ufeff"),
    streams(["\n", "\r"], ODD_NAMES, ODD_VALUES),
  )
  .map((parts) => parts.join(""));

/** Used in turn, round and round. */
export const chunkSizes = fc.oneof(
  fc.constantFrom([1], [1, 0]),
  fc.array(fc.integer({ min: 1, max: 12 }), { minLength: 1, maxLength: 4 }),
);

/**
 * Node 24's `TextDecoder` drops two byte order marks if one chunk has the end of the first and all of the
 * second. No answer should fail for that, so such a stream comes byte by byte.
 */
export const oddChunks = fc
  .record({ stream: oddStreams, sizes: fc.oneof(chunkSizes, fc.constant([1_000])) })
  .map(({ stream, sizes }) => {
    const splitsFirstMark = stream.startsWith("\ufeff\ufeff") && sizes[0]! < 3;
    return { stream, sizes: splitsFirstMark ? [1] : sizes };
  });

const encoder = new TextEncoder();

export function bytesOf(stream: string): Uint8Array {
  const parts = stream
    .split(/<([0-9a-f]{2})>/)
    .map((part, i) => (i % 2 === 0 ? encoder.encode(part) : Uint8Array.of(parseInt(part, 16))));
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}

export function cut(bytes: Uint8Array, sizes: readonly number[]): Uint8Array[] {
  const chunks: Uint8Array[] = [];
  for (let from = 0; from < bytes.length;) {
    const to = from + sizes[chunks.length % sizes.length]!;
    chunks.push(new Uint8Array(bytes.subarray(from, to)));
    from = to;
  }
  return chunks;
}

/** Like Node's `Buffer`: its `slice` does not copy. */
export class NodeBuffer extends Uint8Array {
  override slice(start?: number, end?: number): this {
    return this.subarray(start, end) as this;
  }
}
