/** Judges `websocket-frames`. Rules are those of katas/apis/websocket-frames/README.md. */
import fc from "fast-check";
import { call, construct, defineSpec, equal, notIntegersIn } from "kata/harness";
import { sha1 } from "kata/kit";
import type * as Stub from "../../../katas/apis/websocket-frames/stub.ts";
import { fragmentCases, lengthCases, widthCases } from "./cases.ts";
import {
  EVERY_FAULT,
  EVERY_SEQUENCE,
  faultyFrames,
  faultyStream,
  texts,
  textStream,
} from "./bad-streams.ts";
import {
  badFrames,
  badKeys,
  burst,
  chunkSizes,
  code,
  connections,
  conversations,
  excesses,
  frames,
  LARGEST,
  largeConversations,
  mediumMessages,
  published,
  smallMessages,
} from "./inputs.ts";
import { judgeReader } from "./judge-reader.ts";
import {
  base64,
  bytesOf,
  counting,
  type Frame,
  frameBytes,
  hex,
  payloadOf,
  Stream,
  utf8,
} from "./model.ts";

defineSpec<typeof Stub>("websocket-frames", ({ acceptKey, encodeFrame, MessageReader }, check) => {
  const encoded = ({ fin = true, opcode, payload, key }: Frame): Uint8Array => {
    const bytes = new Uint8Array(payload.length + 2).subarray(1, payload.length + 1);
    bytes.set(payload);
    const frame = { fin, opcode: opcode as Stub.Opcode, payload: bytes };
    return encodeFrame(key === undefined ? frame : { ...frame, maskKey: bytesOf(key) });
  };

  check.vector(
    "rfc-examples",
    { claim: "the examples in RFC 6455 match byte for byte", rule: [1, 2], points: 5 },
    published,
    ([frame, expected]) => {
      const bytes = encoded({ ...frame, payload: payloadOf(frame.content) });
      equal(
        hex(bytes.subarray(0, 16)).slice(0, expected.length),
        expected,
        "the start of the frame",
      );
      const key = acceptKey("dGhlIHNhbXBsZSBub25jZQ==", sha1);
      equal(key, "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=", 'acceptKey("dGhlIHNhbXBsZSBub25jZQ==", sha1)');
    },
  );

  check.property(
    "accept-key",
    {
      claim: "acceptKey is the base64 SHA-1 of the key and the GUID",
      rule: 1,
      points: 5,
      runs: 15,
    },
    fc.uint8Array({ minLength: 16, maxLength: 16 }).map(base64),
    (key) => {
      const digest = sha1(Uint8Array.from(utf8(`${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`)));
      equal(acceptKey(key, sha1), base64(digest), `acceptKey("${key}", sha1)`);
    },
  );

  check.property(
    "encode-shape",
    {
      claim: "encodeFrame writes the shortest frame",
      rule: 2,
      points: 10,
      runs: 40,
      once: [125, 126, 65_535, 65_536].map((size) => frames(fc.constant(size), [2])),
    },
    frames(fc.oneof(fc.nat(10), fc.constantFrom(125, 126, 127, 200, 1_001)), [1, 0, 2, 8, 9, 10]),
    ({ fin, opcode, size, key }) => {
      const isControl = opcode >= 8;
      const payload = counting(isControl ? size % 126 : size);
      const frame = { fin: fin || isControl, opcode, payload, key };
      equal(encoded(frame), frameBytes(frame), `encodeFrame, ${payload.length} bytes`);
    },
  );

  check.property(
    "round-trip-both-roles",
    {
      claim: "what encodeFrame writes, a server or client reads back unchanged",
      rule: [2, 3, 5, 7, 8],
      points: 18,
      runs: 35,
      once: largeConversations,
      cases: widthCases({ MessageReader }),
    },
    conversations(fc.array(smallMessages, { maxLength: 4 })),
    ({ connection, messages, closes, sizes }) => {
      const stream = new Stream(connection, encoded);
      for (const message of messages) stream.addMessage(message);
      if (closes !== null) {
        const [isEmpty, reason] = [closes.code === 1005, closes.code === 1005 ? "" : closes.reason];
        const payload = isEmpty ? [] : [...code(closes.code), ...utf8(reason)];
        stream.add({ opcode: 8, payload }, { type: "close", code: closes.code, reason });
        stream.add({ opcode: 9, payload: [1] });
      }
      judgeReader(readerFor(connection.role, LARGEST), stream, sizes);
    },
  );

  check.property(
    "chunking-invariance",
    {
      claim: "each event arrives with its last byte, however the stream is chunked",
      rule: [8, 9],
      points: 12,
      runs: 25,
      once: [burst],
    },
    fc.record({
      connection: connections,
      messages: fc.oneof(
        { arbitrary: fc.array(smallMessages, { maxLength: 4 }), weight: 4 },
        { arbitrary: fc.array(mediumMessages, { maxLength: 2 }), weight: 1 },
      ),
      sizes: fc.oneof({ arbitrary: chunkSizes, weight: 4 }, fc.constantFrom([601, 402], [350, 3])),
      times: fc.constant<number>(1),
    }),
    ({ connection, messages, sizes, times }) => {
      const stream = new Stream(connection);
      for (const message of messages) stream.addMessage(message);
      stream.repeat(times);
      judgeReader(readerFor(connection.role, 1_500), stream, sizes);
    },
  );

  check.property(
    "no-sharing",
    {
      claim: "no bytes are shared with the caller, and no state with another reader",
      rule: 10,
      points: 4,
      runs: 40,
      polish: true,
    },
    fc.record({
      connection: connections,
      messages: fc.array(smallMessages, { maxLength: 4 }),
      sizes: chunkSizes,
    }),
    ({ connection, messages, sizes }) => {
      const stream = new Stream(connection);
      for (const message of messages) stream.addMessage(message);
      const [reader, twin] = [readerFor(connection.role, 1_500), readerFor(connection.role, 1_500)];
      const push = (chunk: Uint8Array): Stub.WsEvent[] => {
        twin.push(chunk.slice());
        return reader.push(chunk);
      };
      judgeReader({ push }, stream, sizes, true);

      const given = { payload: counting(5), maskKey: counting(4) };
      encodeFrame({ fin: true, opcode: 2, ...given }).fill(0);
      equal(given, { payload: counting(5), maskKey: counting(4) }, "the arguments of encodeFrame");
    },
  );

  check.vector(
    "byte-order-mark",
    { claim: "a U+FEFF at the start of a text is kept", rule: 13, points: 2, polish: true },
    [{ text: "\ufeffa" }],
    ({ text }) => {
      const stream = new Stream({ role: "client", keys: [[0, 0, 0, 0]] });
      stream.addMessage({ content: text, cuts: [], controls: [] });
      stream.add(
        { opcode: 8, payload: [...code(1000), ...utf8(text)] },
        { type: "close", code: 1000, reason: text },
      );
      judgeReader(readerFor("client", 10), stream, []);
    },
  );

  check.property(
    "protocol-errors",
    {
      claim: "an illegal frame fails promptly with 1002, and nothing follows",
      rule: [3, 4, 9],
      points: 18,
      cases: fragmentCases({ MessageReader }),
      runs: 40,
      examples: EVERY_FAULT,
    },
    faultyFrames,
    (drawn) => {
      judgeReader(readerFor(drawn.connection.role, 10_000), faultyStream(drawn), drawn.sizes);
    },
  );

  check.property(
    "utf8-gate",
    {
      claim: "text fails with 1007 exactly when it is invalid UTF-8",
      rule: [5, 7, 8],
      points: 12,
      runs: 80,
      examples: EVERY_SEQUENCE,
    },
    texts,
    (drawn) => {
      judgeReader(readerFor(drawn.connection.role, 1_000), textStream(drawn), drawn.sizes);
    },
  );

  check.property(
    "size-limit",
    {
      claim: "the header that takes a message over the limit fails with 1009",
      rule: 6,
      points: 10,
      runs: 50,
      cases: lengthCases({ MessageReader }),
    },
    fc.record({
      connection: connections,
      limit: fc.oneof({ arbitrary: fc.nat(8), weight: 9 }, fc.constantFrom(125, 126, 65_535)),
      shares: fc.array(fc.nat(8), { maxLength: 3 }),
      opcode: fc.constantFrom(1, 2),
      over: excesses,
      /** With a close frame that is larger than what is left. */
      ends: fc.boolean(),
      sizes: chunkSizes,
    }),
    ({ connection, limit, shares, opcode, over, ends, sizes }) => {
      const stream = new Stream(connection);
      const full = "a".repeat(limit);
      stream.addMessage({
        content: full,
        cuts: [1, 2],
        controls: [{ type: "ping", data: [...utf8(full.slice(0, 125))] }],
      });
      let left = limit;
      for (const [i, share] of shares.entries()) {
        const size = Math.min(left, share);
        stream.add({ opcode: i > 0 ? 0 : opcode, fin: false, payload: utf8(full.slice(0, size)) });
        stream.addControl({ type: "pong", data: [1, 2, 3] });
        left -= size;
      }
      if (ends) {
        const reason = "x".repeat(9);
        const close = { type: "close", code: 1000, reason } as const;
        stream.add({ opcode: 8, payload: [...code(1000), ...utf8(reason)] }, close);
        return judgeReader(readerFor(connection.role, limit), stream, sizes);
      }
      const declared = BigInt(left) + 1n + over;
      const codes = declared >= 2n ** 63n ? [1002, 1009] : [1009];
      stream.addFaulty({ opcode: shares.length > 0 ? 0 : opcode, payload: [], declared }, codes);
      stream.addBytes(utf8("a".repeat(12)));
      judgeReader(readerFor(connection.role, limit), stream, sizes);
    },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad key, frame or limit is a RangeError", rule: 12, points: 4, polish: true },
    {
      given: () => ({
        acceptKey: (key: string) => acceptKey(key, sha1),
        encodeFrame,
        MessageReader,
      }),
      RangeError: [
        ...badKeys.map((key) => call("acceptKey", key)),
        ...badFrames.map((frame) => call("encodeFrame", frame)),
        ...notIntegersIn(0, Number.MAX_SAFE_INTEGER).map((maxMessageBytes) =>
          construct("MessageReader", { role: "server", maxMessageBytes }),
        ),
      ],
    },
  );

  function readerFor(
    role: Stub.ReaderOptions["role"],
    maxMessageBytes: number,
  ): Stub.MessageReader {
    return new MessageReader({ role, maxMessageBytes });
  }
});
