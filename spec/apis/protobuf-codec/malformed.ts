/** Bytes that are malformed, or nearly so. */
import fc from "fast-check";
import type * as Stub from "../../../katas/apis/protobuf-codec/stub.ts";
import { inputs, layouts, one } from "./inputs.ts";
import type { Bytes } from "./model.ts";
import { tag, varint, write } from "./naive-writer.ts";

interface Encoded {
  readonly type: Stub.MessageType;
  readonly bytes: Bytes;
}

/** Nested messages, `levels` deep, the innermost empty. */
function deep(levels: number): Bytes {
  let message: Bytes = [];
  for (let level = 1; level < levels; level += 1) {
    message = [...tag(1, 2), ...varint(BigInt(message.length)), ...message];
  }
  return message;
}
const chain: { fields: Stub.Field[] } = { fields: [] };
chain.fields.push({ name: "next", number: 1, type: chain });
/** Sibling messages; every other one holds an empty message. */
const siblings = (count: number): Bytes =>
  Array.from({ length: count }, (_, i) => {
    const content = i % 2 === 1 ? [...tag(1, 2), 0] : [];
    return [...tag(1, 2), content.length, ...content];
  }).flat();
/** A message that ends after a tag; the next byte could be mistaken for the value. */
const endsEarly = [...tag(1, 2), 1, ...tag(1, 0), 5];
const counting = (size: number): Bytes => Array.from({ length: size }, (_, i) => i);
const byte = fc.oneof(fc.constantFrom(0, 1, 8, 10, 0x7f, 0x80, 0xff), fc.nat(255));
/** Random bytes, and records with one defect each. */
const garbage: fc.Arbitrary<Bytes> = fc.oneof(
  fc.array(byte, { maxLength: 24 }),
  // A tag of any number and wire type, with a whole or truncated value.
  fc
    .record({
      number: fc.constantFrom(1n, 0n, 2n ** 29n - 1n, 2n ** 29n, 2n ** 29n + 9n, 2n ** 32n + 1n),
      wireType: fc.constantFrom(0, 1, 2, 5, 3, 4, 6, 7, 0, 2),
      cut: fc.constantFrom(false, false, true),
    })
    .map(({ number, wireType, cut }) => {
      // The other wire types have no value.
      const values = new Map([
        [0, [1]],
        [1, counting(8)],
        [2, [1, 97]],
        [5, counting(4)],
      ]);
      const value = values.get(wireType) ?? [];
      return [
        ...varint((number << 3n) | BigInt(wireType)),
        ...value.slice(0, cut ? -1 : undefined),
      ];
    }),
  // Packed values, of which the last may end within their record or beyond it.
  fc
    .tuple(fc.nat(4), fc.constantFrom([], [1], [0x80], [0x80, 1], [8, 1], [0, 0, 0, 0]))
    .map(([size, after]) => [
      ...tag(1, 2),
      size,
      ...Array.from({ length: size }, (_, i) => (i + 1 < size ? 1 : 0x80)),
      ...after,
    ]),
  // A length that is right, one too long, or wrong by more than 32 bits.
  fc
    .tuple(
      fc.constantFrom(1, 9),
      fc.nat(3),
      fc.constantFrom(0n, 1n, 2n ** 32n, 2n ** 33n, 2n ** 63n),
    )
    .map(([number, size, more]) => [
      ...tag(number, 2),
      ...varint(BigInt(size) + more),
      ...Array.from({ length: size }, () => 97),
    ]),
  // Invalid UTF-8: overlong, a surrogate, too large, cut off.
  fc
    .constantFrom([0xc0, 0x80], [0xed, 0xa0, 0x80], [0xf4, 0x90, 0x80, 0x80], [0xe2, 0x82], [0x80])
    .chain((bad) => fc.constantFrom(1, 9).map((number) => [...tag(number, 2), bad.length, ...bad])),
);
const edits = fc.oneof(
  fc.nat(60).map((keep) => (from: Bytes) => from.slice(0, keep % (from.length + 1))),
  fc.tuple(fc.nat(60), byte).map(
    ([at, value]) =>
      (from: Bytes) =>
        from.map((old, i) => (i === at % from.length ? value : old)),
  ),
  fc.tuple(fc.nat(60), byte).map(
    ([at, value]) =>
      (from: Bytes) =>
        from.toSpliced(at % (from.length + 1), 0, value),
  ),
);

const lists = (["uint32", "fixed32", "double"] as const).map((type) => one(type, true));

export const suspectInputs: fc.Arbitrary<Encoded> = fc.oneof(
  {
    arbitrary: fc.record({ type: fc.constantFrom(one("string"), chain, ...lists), bytes: garbage }),
    weight: 4,
  },
  fc.tuple(inputs, layouts, edits).map(([{ type, message }, layout, edit]) => ({
    type,
    bytes: edit(write(type, message, layout)),
  })),
);

/** Whole, nested, unclosed, unopened, and closed with another number. */
const groups: Bytes[] = [
  [...tag(9, 3), ...tag(1, 0), 7, ...tag(9, 4)],
  [...tag(9, 3), ...tag(8, 3), ...tag(8, 4), ...tag(9, 4), ...tag(1, 0), 7],
  tag(9, 3),
  tag(9, 4),
  [...tag(9, 3), ...tag(8, 4)],
];

export const nestedInputs: fc.Arbitrary<Encoded>[] = [
  ...[1, 2, 94, 106, 200].map((levels) => ({ type: chain, bytes: deep(levels) })),
  { type: { fields: [] }, bytes: deep(106) },
  ...[one(chain, true), chain].flatMap((type) =>
    [endsEarly, siblings(3), siblings(200)].map((bytes) => ({ type, bytes })),
  ),
  ...groups.map((bytes) => ({ type: one("int32"), bytes })),
  // A varint of eleven bytes, and one with bits beyond the 64th.
  ...[varint(1n, 11), varint(1n, 10, 63)].map((value) => ({
    type: one("uint64"),
    bytes: [8, ...value],
  })),
].map((input) => fc.constant(input));

/** A value that overruns the input or its record, in a known field and in an unknown one. */
export const TRUNCATED: Encoded[] = [
  ...(
    [
      ["int32", [...tag(1, 0), 0x80]],
      ["string", [...tag(1, 2), 2, 97]],
      ["bytes", [...tag(1, 2), 2, 97]],
      ["fixed32", [...tag(1, 5), 1, 2, 3]],
      ["double", [...tag(1, 1), 1, 2, 3, 4]],
    ] as const
  ).flatMap(([type, bytes]) =>
    [one(type), { fields: [] }].map((known) => ({ type: known, bytes })),
  ),
  { type: one("int32", true), bytes: [...tag(1, 2), 1, 0x80, 1] },
  { type: one(one("int32")), bytes: endsEarly },
];
