/** Feeds a stream to a reader, and judges every push. */
import { equal, holds, stringify } from "kata/harness";
import type * as Stub from "../../../katas/apis/websocket-frames/stub.ts";
import { hex, type Stream } from "./model.ts";

/** Chunk sizes cycle through `sizes`. Chunks are views. A rude caller overwrites them, and the events. */
export function judgeReader(
  reader: Stub.MessageReader,
  stream: Stream,
  sizes: readonly number[],
  isRude = false,
): void {
  const { due, fault } = stream;
  const all = stream.bytes();
  const lent = new Uint8Array(all.length + 2).subarray(1, -1);
  const failure = `fail ${fault?.codes.join(" or ")}`;
  const dueIn = (from: number, to: number): Stub.WsEvent[] =>
    due.filter(({ at }) => at > from && at <= to).map(({ event }) => event);
  const delivered: Stub.WsEvent[][] = [];
  let isOver = false;
  for (const [from, to] of chunkBounds(all.length, sizes)) {
    const original = all.subarray(from, to);
    const chunk = lent.subarray(from, to);
    chunk.set(original);
    const what = `push(${hex(chunk.subarray(0, 24))}${chunk.length > 24 ? " …" : ""}), bytes ${from} to ${to}`;
    const events = reader.push(chunk);
    if (isRude) {
      const isIntact = original.every((byte, i) => byte === chunk[i]);
      holds(isIntact, `the chunk after ${what}`, "unchanged", "modified");
      chunk.fill(0xaa);
    }
    const last = events.at(-1);
    if (isOver) equal(events, [], `${what}, after the end`);
    else if (fault !== undefined && last?.type === "fail") {
      holds(to > fault.after, what, "no fail yet", stringify(last));
      holds(fault.codes.includes(last.code), what, failure, stringify(last));
      // A reader that fails early may omit events after the start of the faulty message.
      const count = Math.max(dueIn(from, fault.after).length, events.length - 1);
      equal(events.slice(0, -1), dueIn(from, to).slice(0, count), `${what}, before it fails`);
    } else {
      equal(events, dueIn(from, to), what);
      holds(fault === undefined || to < fault.by, what, failure, "no fail");
    }
    isOver ||= last?.type === "close" || last?.type === "fail";
    delivered.push([...events]);
  }
  for (const [i, event] of delivered.flat().entries()) {
    if (!isRude || !("data" in event)) continue;
    equal(event, due[i]!.event, "an event, after later pushes and changes to earlier events");
    event.data.fill(0xbb);
  }
}

/** Without sizes, and after 300 chunks, switches to large chunks to keep long streams quick. */
function chunkBounds(length: number, sizes: readonly number[]): [from: number, to: number][] {
  const bounds: [number, number][] = [];
  for (let at = 0; at < length;) {
    const isLarge = bounds.length > 300 || sizes.every((size) => size === 0);
    const size = isLarge ? 5_000 : sizes[bounds.length % sizes.length]!;
    bounds.push([at, Math.min(length, at + size)]);
    at += size;
  }
  return bounds;
}
