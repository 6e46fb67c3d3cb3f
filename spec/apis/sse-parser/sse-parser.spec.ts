/** Properties of `sse-parser`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { defineSpec, equal, FRAGILE_TEXT, longTexts, neighbors, stringify } from "kata/harness";
import type * as Stub from "../../../katas/apis/sse-parser/stub.ts";
import {
  anyStreams,
  bytesOf,
  chunkSizes,
  cut,
  NodeBuffer,
  oddChunks,
  streams,
  streamsWithNeighbors,
} from "./inputs.ts";
import { interpret, type State } from "./model.ts";

const WHOLE = [Infinity];

defineSpec<typeof Stub>("sse-parser", ({ SseParser }, check) => {
  /** Pushes chunks, and tells all that has been seen so far. */
  const reader = (parser: Stub.SseParser) => {
    const events: Stub.SseEvent[] = [];
    return (chunk: Uint8Array): State => {
      for (const { type, data, lastEventId } of parser.push(chunk)) {
        events.push({ type, data, lastEventId });
      }
      return { events, lastEventId: parser.lastEventId, retryMs: parser.retryMs };
    };
  };
  /** The colon at the end settles a final CR. */
  const parse = (stream: string, sizes: readonly number[]): State =>
    cut(bytesOf(`${stream}:`), sizes)
      .map(reader(new SseParser()))
      .at(-1)!;
  const expected = (stream: string): State => interpret(new TextDecoder().decode(bytesOf(stream)));

  check.vector(
    "standard-examples",
    {
      claim: "the examples of the HTML Standard give the events it lists",
      rule: [3, 4, 5],
      points: 10,
    },
    [
      { stream: "data: YHOO\ndata: +2\ndata: 10\n\n", events: [["YHOO\n+2\n10", ""]] },
      {
        stream:
          ": test stream\n\ndata: first event\nid: 1\n\ndata:second event\nid\n\ndata:  third event\n\n",
        events: [
          ["first event", "1"],
          ["second event", ""],
          [" third event", ""],
        ],
      },
      {
        stream: "data\n\ndata\ndata\n\ndata:\n",
        events: [
          ["", ""],
          ["\n", ""],
        ],
      },
      {
        stream: "data:test\n\ndata: test\n\n",
        events: [
          ["test", ""],
          ["test", ""],
        ],
      },
    ],
    ({ stream, events }) => {
      const listed = events.map(([data, lastEventId]) => ({ type: "message", data, lastEventId }));
      equal(parse(stream, WHOLE).events, listed, "the events");
    },
  );

  check.property(
    "matches-model",
    {
      claim: "a stream in one chunk is read as the standard says",
      rule: [1, 2, 3, 4, 5, 6],
      points: 25,
      runs: 150,
      examples: [
        "event: a\n\ndata\n\n",
        "event: a\nevent\ndata\n\n",
        `event: ${FRAGILE_TEXT}\nid: ${FRAGILE_TEXT}\ndata: ${FRAGILE_TEXT}\n\n`,
      ],
    },
    streamsWithNeighbors,
    (stream) => equal(parse(stream, WHOLE), expected(stream), "the parser"),
  );

  check.property(
    "chunking-invariance",
    {
      claim: "it makes no difference where chunks end (sizes in bytes, used in turn)",
      rule: [1, 2],
      points: 26,
      runs: 150,
      examples: [
        { stream: "data: a\r\n\ndata: b\r\n\n", sizes: [1] },
        { stream: "data: a\rdata: b\n\n", sizes: [8, 7, 1] },
      ],
    },
    fc.record({ stream: anyStreams, sizes: chunkSizes }),
    ({ stream, sizes }) => equal(parse(stream, sizes), expected(stream), "the parser"),
  );

  check.property(
    "round-trip",
    {
      claim: "what a server encodes is read back, however long it is",
      rule: [3, 4, 5],
      points: 10,
      runs: 50,
      once: [
        ...longTexts().map((texts) => texts.map((text) => [text])),
        fc.constant<string[]>(["x\n".repeat(1_000)]),
        fc.constant<string[]>(Array.from({ length: 1_000 }, (_, i) => `${i}`)),
      ],
    },
    fc.array(fc.string({ unit: fc.constantFrom("a", " ", ":", "\n", "é", "\t"), maxLength: 6 })),
    (texts) => {
      const events = texts.map((data, i) => ({ type: `t${i}`, data, lastEventId: `${i}` }));
      const blocks = events.map(
        ({ type, data, lastEventId }) =>
          `event: ${type}\nid: ${lastEventId}\ndata: ${data.replaceAll("\n", "\ndata: ")}\n\n`,
      );
      for (const sizes of [WHOLE, [61]]) {
        equal(parse(blocks.join(""), sizes).events, events, `the events, in chunks of ${sizes[0]}`);
      }
    },
  );

  check.property(
    "resume-id",
    {
      claim:
        "wherever a stream breaks off, finished blocks have been delivered and no other ID shows",
      rule: [6, 7, 8],
      points: 15,
      examples: ["0", " a:b ", "é"].map((lastEventId) => ({
        lastEventId,
        stream: "retry: 0500\ndata\n\nid: 007\nretry: 4294967297\n\nid\n\n",
        sizes: [5],
      })),
    },
    fc.record({
      lastEventId: fc.constantFrom<string>("", "earlier"),
      stream: fc.oneof(streams(["\n"]), anyStreams),
      sizes: chunkSizes,
    }),
    ({ lastEventId, stream, sizes }) => {
      const read = reader(new SseParser({ lastEventId }));
      const decoder = new TextDecoder();
      let text = "";
      for (const chunk of cut(bytesOf(stream), sizes)) {
        text += decoder.decode(chunk, { stream: true });
        const seen = read(chunk);
        const mayWait = text.endsWith("\r");
        if (mayWait && stringify(seen) === stringify(interpret(text.slice(0, -1), lastEventId)))
          continue;
        equal(seen, interpret(text, lastEventId), `the parser after ${JSON.stringify(text)}`);
      }
    },
  );

  check.vector(
    "large-chunk",
    { claim: "one chunk may hold any number of events", rule: 8, points: 3 },
    [{ events: 130_000 }],
    ({ events }) =>
      equal(
        new SseParser().push(bytesOf("data\n\n".repeat(events))).length,
        events,
        "the number of events",
      ),
  );

  check.property(
    "odd-text",
    {
      claim: "odd bytes are read as the standard says (<ff> is a raw byte)",
      rule: 12,
      points: 4,
      polish: true,
      examples: ["\ufeffdata\n\n", "id: 1\n\nid: a\0b\n\n"].map((stream) => ({
        stream,
        sizes: [1],
      })),
    },
    oddChunks,
    ({ stream, sizes }) => equal(parse(stream, sizes), expected(stream), "the parser"),
  );

  check.vector(
    "retry-digits",
    {
      claim: "only a value of ASCII digits replaces an earlier retry of 1",
      rule: 11,
      points: 3,
      polish: true,
      cases: {
        'lines that are one edit away from "retry: 30"': () => {
          for (const line of neighbors("retry: 30")) {
            const stream = `retry: 1\n${line}\n`;
            equal(
              parse(stream, WHOLE).retryMs,
              expected(stream).retryMs,
              `retryMs after ${stringify(stream)}`,
            );
          }
        },
      },
    },
    [
      ...["", " 10", "10 ", "+5", "-5", "5s", "1e3", "1.5", "0x10", "٣"].map((value) => ({
        value,
        retryMs: 1,
      })),
      { value: "0", retryMs: 0 },
      { value: "010", retryMs: 10 },
      { value: "9007199254740990", retryMs: 2 ** 53 - 2 },
      { value: "9007199254740992", retryMs: 2 ** 53 - 1 },
      { value: "9".repeat(400), retryMs: 2 ** 53 - 1 },
    ],
    ({ value, retryMs }) =>
      equal(parse(`retry: 1\nretry: ${value}\n`, WHOLE).retryMs, retryMs, "retryMs"),
  );

  check.property(
    "rude-caller",
    {
      claim:
        "a caller may change its options and results, reuse its Buffer and run a second parser",
      rule: 9,
      points: 4,
      polish: true,
      runs: 50,
    },
    fc.record({ stream: streams(["\n"]), sizes: chunkSizes }),
    ({ stream, sizes }) => {
      const options = { lastEventId: "earlier" };
      const [parser, neighbour] = [new SseParser(options), new SseParser()];
      options.lastEventId = "changed";
      const events: Stub.SseEvent[] = [];
      for (const chunk of cut(bytesOf(stream), sizes)) {
        const buffer = new NodeBuffer(chunk);
        const answer = parser.push(buffer);
        equal([...buffer], [...chunk], "a chunk after push");
        for (const { type, data, lastEventId } of answer) events.push({ type, data, lastEventId });
        buffer.fill(0x21);
        Reflect.set(answer, answer.length, { type: "added by the caller" });
        neighbour.push(bytesOf("id: other\ndata: other\n<c3>"));
      }
      const text = new TextDecoder().decode(bytesOf(stream));
      equal(events, interpret(text, "earlier").events, "the events");
    },
  );
});
