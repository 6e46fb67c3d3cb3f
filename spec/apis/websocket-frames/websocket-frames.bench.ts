/** Budgets of `websocket-frames`: chat, and long messages in small chunks or small frames. */
import { defineBench } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/apis/websocket-frames/stub.ts";
import { type Bytes, counting, frameBytes, Stream } from "./model.ts";

type Subject = typeof Stub;
const random = new SeededRandom(1);
const key = [0x12, 0xf3, 0x4a, 0x9b];
const frame = (opcode: number, payload: Bytes): Uint8Array => frameBytes({ opcode, payload, key });
const cut = (bytes: Uint8Array, size: number): Uint8Array[] =>
  Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
    bytes.slice(i * size, (i + 1) * size),
  );
const letters = (size: number): number[] =>
  Array.from({ length: size }, () => 97 + random.below(26));

const chat = Array.from({ length: 500 }, () => letters(40 + random.below(161)));
const chatBytes = chat.flatMap((payload) => [...frame(1, payload)]);
const chatChunks = cut(Uint8Array.from(chatBytes), 16_384);
const maxMessageBytes = 2 ** 24;

/** One message in a single frame and small chunks, and one in small frames and a single chunk. */
function readLarge({ MessageReader }: Subject, size: number): () => void {
  const reader = new MessageReader({ role: "server", maxMessageBytes });
  const cuts = Array.from({ length: size / 512 }, (_, i) => 512 * i);
  const fragmented = new Stream({ role: "server", keys: [key] }).addMessage({
    content: size,
    cuts,
    controls: [],
  });
  const chunks = [...cut(frame(2, counting(size)), 256), fragmented.bytes()];
  return () => {
    for (const chunk of chunks) reader.push(chunk);
  };
}

export const bench = defineBench<Subject>("websocket-frames", {
  workloads: [
    {
      id: "chat-mix",
      rule: 11,
      what: "500 short masked text messages",
      maxRatio: 30,
      setup: ({ MessageReader }) => {
        const reader = new MessageReader({ role: "server", maxMessageBytes });
        return () => {
          for (const chunk of chatChunks) reader.push(chunk);
        };
      },
    },
  ],
  growth: [
    {
      id: "large-grows",
      rule: 11,
      what: "a message in small chunks and one in small frames, by size",
      sizes: [65_536, 262_144, 1_048_576],
      maxExcess: 0.4,
      setup: readLarge,
    },
  ],
});
