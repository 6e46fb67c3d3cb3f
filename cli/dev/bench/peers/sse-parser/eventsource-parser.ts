import { createParser } from "eventsource-parser";
import type * as Stub from "../../../../../katas/apis/sse-parser/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "takes text: it is given a streaming TextDecoder, and its events are collected";

const stream = new TextEncoder().encode(
  Array.from(
    { length: 1_000 },
    (_, i) =>
      `id: ${i}\nevent: price\ndata: {"symbol":"ACME","bid":${i},"ask":${i + 2},"size":300}\n\n`,
  ).join(""),
);

function reading(id: string, size: number): Contest<typeof Stub> {
  const chunks = Array.from({ length: Math.ceil(stream.length / size) }, (_, i) =>
    stream.slice(i * size, (i + 1) * size),
  );
  return {
    id,
    what: `1,000 events in chunks of ${size} bytes`,
    reference: ({ SseParser }) => {
      const parser = new SseParser();
      return () => chunks.map((chunk) => parser.push(chunk));
    },
    peer: () => {
      const decoder = new TextDecoder();
      let events: unknown[] = [];
      const parser = createParser({ onEvent: (event) => events.push(event) });
      return () =>
        chunks.map((chunk) => {
          events = [];
          parser.feed(decoder.decode(chunk, { stream: true }));
          return events;
        });
    },
  };
}

export const contests = [reading("price-feed", 16_384), reading("small-chunks", 100)];
