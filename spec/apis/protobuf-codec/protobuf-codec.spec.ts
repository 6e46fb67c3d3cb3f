/** Judges `protobuf-codec`. Rules are those of katas/apis/protobuf-codec/README.md. */
import fc from "fast-check";
import { defineSpec, equal, fail, isErrorNamed, throws } from "kata/harness";
import type * as Stub from "../../../katas/apis/protobuf-codec/stub.ts";
import { listCases, mergeCases } from "./cases.ts";
import { bigints, hugeInputs, inputs, largeInputs, layouts, one } from "./inputs.ts";
import { nestedInputs, suspectInputs, TRUNCATED } from "./malformed.ts";
import { type Bytes, merge, project, view, viewDecoded } from "./model.ts";
import { integerOf, read } from "./naive-reader.ts";
import { tag, varint, write } from "./naive-writer.ts";
import { BAD_VALUES, documented, good, ODD_MESSAGES } from "./vectors.ts";

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));
const hex = (bytes: Iterable<number>): string => [...bytes].map((byte) => HEX[byte]).join(" ");
/** The call as a failure prints it. */
const decodeCall = (bytes: Bytes): string => `decode(type, ${hex(bytes)})`;

function equalBytes(actual: Uint8Array, expected: Bytes, what: string): void {
  const isSame =
    actual.length === expected.length && expected.every((byte, i) => byte === actual[i]);
  if (!isSame) equal(hex(actual), hex(expected), what);
}

defineSpec<typeof Stub>("protobuf-codec", ({ encode, decode }, check) => {
  /** Decodes a view into a larger buffer, so that offsets count. */
  const decoded = (type: Stub.MessageType, bytes: Bytes): unknown =>
    viewDecoded(
      type,
      decode(type, new Uint8Array([1].concat(bytes, 1)).subarray(1, bytes.length + 1)),
    );
  const refuses = (type: Stub.MessageType, bytes: Bytes): void =>
    throws(() => decode(type, Uint8Array.from(bytes)), "DecodeError", decodeCall(bytes));

  check.vector(
    "documented-examples",
    {
      claim: "the examples in the encoding guide encode and decode byte for byte",
      rule: [1, 2, 4],
      points: 5,
    },
    documented,
    (row) => {
      const [kind, number, repeated, value, expected] = row;
      const type = { fields: [{ name: "a", number, type: kind, repeated }] };
      equal(hex(encode(type, { a: value })), expected, "encode(type, { a: value })");
      const bytes = expected.split(" ").map((pair) => Number.parseInt(pair, 16));
      equal(decoded(type, bytes), { a: value }, decodeCall(bytes));
    },
  );

  check.property(
    "canonical-bytes",
    {
      claim: "encode writes the canonical bytes, and omits what it should",
      runs: 50,
      rule: [1, 2, 3, 4],
      points: 14,
      once: largeInputs,
    },
    inputs,
    ({ type, message, other }) => {
      equalBytes(
        encode(type, { ...message, undeclared: 1 }),
        write(type, message),
        "encode(type, message)",
      );
      equalBytes(encode(type, other), write(type, other), "encode(type, other)");
    },
  );

  check.property(
    "round-trip",
    {
      claim: "decoding an encoded message returns it, with defaults",
      rule: 6,
      points: 18,
      runs: 50,
      once: [...largeInputs, ...hugeInputs],
    },
    inputs,
    ({ type, message }) => {
      const encoded = encode(type, message);
      // Twice, in case the first call leaves something behind.
      decode(type, encoded);
      const result = decode(type, encoded);
      equal(viewDecoded(type, result), view(type, message), "decode(type, encode(type, message))");
    },
  );

  check.property(
    "forward-compatible",
    {
      claim: "a reader with an older schema skips unknown and retyped fields",
      rule: 8,
      points: 16,
      runs: 60,
    },
    fc.record({ input: inputs, layout: layouts }),
    ({ input: { type, older, message }, layout }) => {
      // Packed lists only, so that each field has one wire type.
      const bytes = write(type, message, { ...layout, packSizes: [9] });
      equal(
        decoded(older, bytes),
        view(older, project(older, type, message)),
        "decode(older, the bytes of message)",
      );
    },
  );

  check.property(
    "merge-semantics",
    {
      claim: "two concatenated messages decode to their merge",
      rule: 7,
      points: 13,
      runs: 90,
      cases: mergeCases({ decode }),
    },
    fc.record({ input: inputs, layout: layouts, zeros: fc.boolean() }),
    ({ input: { type, message, other }, layout, zeros }) => {
      const bytes = [...write(type, message), ...write(type, other, { ...layout, zeros })];
      const expected = view(type, merge(type, message, other, zeros));
      equal(decoded(type, bytes), expected, "decode(type, bytes of message and of other)");
    },
  );

  check.property(
    "packed-or-not",
    {
      claim: "lists decode the same whether packed, unpacked or interleaved",
      rule: 7,
      points: 10,
      cases: listCases({ encode, decode }),
      runs: 50,
    },
    fc.record({ input: inputs, layout: layouts }),
    ({ input: { type, message }, layout }) => {
      const bytes = write(type, message, layout);
      equal(decoded(type, bytes), view(type, message), decodeCall(bytes));
    },
  );

  check.property(
    "varint-edges",
    {
      claim: "varints of up to ten bytes are cut to the field's width",
      rule: 9,
      points: 7,
      runs: 170,
    },
    fc.record({
      type: fc.constantFrom("int32", "uint32", "sint32", "int64", "uint64", "bool"),
      bits: bigints(0n, 2n ** 64n - 1n),
      length: fc.integer({ min: 1, max: 10 }),
      tagLength: fc.integer({ min: 1, max: 5 }),
      packed: fc.boolean(),
    }),
    ({ type, bits, length, tagLength, packed }) => {
      const padded = varint(bits, length);
      const value = integerOf(type, bits);
      const bytes = packed
        ? [...tag(1, 2, tagLength), ...varint(BigInt(padded.length), tagLength), ...padded]
        : [...tag(1, 0, tagLength), ...padded];
      const declared = one(type, packed);

      equal(decoded(declared, bytes), { a: packed ? [value] : value }, decodeCall(bytes));
    },
  );

  check.vector(
    "truncated",
    { claim: "decode throws if a value overruns its container", rule: 10, points: 4 },
    TRUNCATED,
    ({ type, bytes }) => {
      // A decoder that throws on everything has not noticed anything.
      decode(type, new Uint8Array());
      try {
        decode(type, Uint8Array.from(bytes));
      } catch {
        return;
      }
      fail(decodeCall(bytes), "throws", "returns a message");
    },
  );

  check.vector(
    "odd-values",
    {
      claim: "odd names and values are written and read like any other",
      rule: 14,
      points: 3,
      polish: true,
    },
    ODD_MESSAGES,
    ({ type, message }) => {
      const bytes = write(type, message);
      equalBytes(encode(type, message), bytes, "encode(type, message)");
      equal(decoded(type, bytes), view(type, message), decodeCall(bytes));
    },
  );

  check.property(
    "no-sharing",
    {
      claim: "arguments stay as they are, and results share nothing",
      rule: 11,
      points: 3,
      runs: 30,
      polish: true,
    },
    inputs,
    ({ type, message, other }) => {
      const look = (): unknown => [view(type, message), type.fields.map(({ name }) => name)];
      const before = look();
      const encoded = encode(type, message);
      encode(type, other);
      equal(look(), before, "the message and the order of the fields after encode");
      equalBytes(encoded, write(type, message), "encode(type, message), after another encode");
      const [modified, result] = [decode(type, encoded), decode(type, encoded)];
      for (const value of Object.values(modified)) {
        if (value instanceof Uint8Array) value.fill(1);
        if (Array.isArray(value)) value.push("another");
      }
      encoded.fill(0xff);
      equal(
        viewDecoded(type, result),
        view(type, message),
        "a result, after its bytes and another result changed",
      );
    },
  );

  check.property(
    "garbage-is-decode-error",
    {
      claim: "malformed bytes throw DecodeError, and all others decode correctly",
      rule: 13,
      points: 4,
      polish: true,
      runs: 200,
      once: nestedInputs,
    },
    suspectInputs,
    ({ type, bytes }) => {
      const { message, mayRefuse } = read(type, bytes);
      if (message === undefined) return refuses(type, bytes);
      try {
        equal(decoded(type, bytes), view(type, message), decodeCall(bytes));
      } catch (error) {
        if (!mayRefuse || !isErrorNamed(error as Error, ["DecodeError"])) throw error;
      }
    },
  );

  check.refuses(
    "bad-values",
    {
      claim: "encode refuses a value that its field cannot hold, without side effects",
      rule: 5,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ encode }),
      unchanged: () => hex(encode({ fields: [good] }, { good: 2 })),
      ...BAD_VALUES,
    },
  );
});
