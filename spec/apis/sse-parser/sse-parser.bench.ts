/** Budgets of `sse-parser`. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/apis/sse-parser/stub.ts";

type Subject = typeof Stub;
const DRIP_BYTES = 262_144;

export const bench = defineBench<Subject>("sse-parser", {
  workloads: [
    {
      id: "price-feed",
      rule: 10,
      what: "events of 80 bytes, in chunks of 16 KiB",
      maxRatio: 30,
      setup: (subject) => reading(subject, prices(1_000), 16_384),
    },
  ],
  growth: [
    {
      id: "byte-drip",
      rule: 10,
      what: "256 KiB in chunks of 128 bytes, by line length",
      sizes: [1_024, 16_384, DRIP_BYTES],
      maxExcess: 0.5,
      setup: (subject, size) =>
        reading(subject, `data: ${"x".repeat(size - 8)}\n\n`.repeat(DRIP_BYTES / size), 128),
    },
  ],
  memory: [
    {
      id: "finished-events",
      rule: 10,
      what: "each of 20,000 finished events",
      elements: 20_000,
      maxBytes: 25,
      fill: ({ SseParser }) => {
        const parser = new SseParser();
        const chunk = new TextEncoder().encode(prices(100));
        for (let i = 0; i < 200; i += 1) parser.push(chunk);
        return parser;
      },
    },
  ],
});

function prices(length: number): string {
  const event = (_: unknown, i: number): string =>
    `id: ${i}\nevent: price\ndata: {"symbol":"ACME","bid":${1_000 + i},"ask":${1_002 + i},"size":300}\n\n`;
  return Array.from({ length }, event).join("");
}

function reading({ SseParser }: Subject, stream: string, chunkBytes: number): () => void {
  const bytes = new TextEncoder().encode(stream);
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, i) =>
    bytes.slice(i * chunkBytes, (i + 1) * chunkBytes),
  );
  const parser = new SseParser();
  return () => {
    for (const chunk of chunks) parser.push(chunk);
  };
}
