/** Streams with an illegal frame or doubtful text. Each known case is also listed, so none is left to luck. */
import fc from "fast-check";
import {
  chunkSizes,
  code,
  connections,
  controls,
  faults,
  maybeText,
  pieces,
  smallMessages,
} from "./inputs.ts";
import { decode, Stream, utf8 } from "./model.ts";

type Drawn<Generator> = Generator extends fc.Arbitrary<infer Value> ? Value : never;

const plain = (role: "server" | "client") => ({
  connection: { role, keys: [[1, 2, 3, 4]] },
  sizes: [],
});

export const faultyFrames = fc.record({
  connection: connections,
  before: fc.array(smallMessages, { maxLength: 1 }),
  isOpen: fc.boolean(),
  fault: fc.constantFrom(...Object.keys(faults)),
  pick: fc.nat(1_000),
  sizes: chunkSizes,
});

export const EVERY_FAULT: Drawn<typeof faultyFrames>[] = Object.keys(faults).flatMap((fault) =>
  Array.from({ length: 12 }, (_, pick) => ({
    ...plain(pick % 2 === 0 ? "client" : "server"),
    before: [],
    isOpen: false,
    fault,
    pick,
  })),
);

export function faultyStream({
  connection,
  before,
  isOpen,
  fault,
  pick,
}: Drawn<typeof faultyFrames>): Stream {
  const { open = isOpen, late = false, frame } = faults[fault]!;
  const stream = new Stream(connection);
  for (const message of before) stream.addMessage(message);
  if (open) stream.add({ opcode: 1, fin: false, payload: utf8("hi") });
  const { isMaskWrong = false, ...faulty } = frame(pick);
  const key = stream.key(!isMaskWrong);
  stream.addFaulty({ opcode: open ? 0 : 1, payload: utf8("abc"), ...faulty, key }, [1002], late);
  stream.add({ opcode: 9, payload: utf8("later") });
  return stream;
}

export const texts = fc.record({
  connection: connections,
  bytes: maybeText,
  cuts: fc.array(fc.nat(20), { maxLength: 3 }),
  controls: fc.array(fc.option(controls, { nil: undefined }), { maxLength: 3 }),
  where: fc.constantFrom("message", "close reason"),
  sizes: chunkSizes,
});

export const EVERY_SEQUENCE: Drawn<typeof texts>[] = pieces.map((bytes) => ({
  ...plain("client"),
  bytes,
  cuts: [],
  controls: [],
  where: "message",
}));

export function textStream({
  connection,
  bytes,
  cuts,
  controls,
  where,
}: Drawn<typeof texts>): Stream {
  const stream = new Stream(connection);
  const text = decode(bytes);
  const start = stream.length;
  if (where === "message") {
    stream.addMessage(
      { content: bytes, cuts, controls },
      text === undefined ? null : { type: "text", text },
    );
  } else {
    const event =
      text === undefined ? undefined : ({ type: "close", code: 1000, reason: text } as const);
    stream.add({ opcode: 8, payload: [...code(1000), ...bytes] }, event);
  }
  if (text === undefined) stream.fault = { codes: [1007], after: start, by: stream.length };
  else if (where === "message") stream.addControl({ type: "ping", data: [1] });
  return stream;
}
