/** Valid inputs: schemas with messages, and layouts to write them in. */
import fc from "fast-check";
import { FRAGILE_TEXT, keysOrEmpty, longTexts } from "kata/harness";
import type * as Stub from "../../../katas/apis/protobuf-codec/stub.ts";
import type { Type } from "./model.ts";
import { type Layout, writtenAs } from "./naive-writer.ts";

/** Where a varint gets longer, and where 32, 53 and 64 bits end. */
const edges = [7n, 14n, 21n, 28n, 31n, 32n, 35n, 42n, 49n, 53n, 56n, 63n, 64n]
  .flatMap((bit) => [2n ** bit - 1n, 2n ** bit])
  .concat([1n, 300n]);
export const bigints = (min: bigint, max: bigint): fc.Arbitrary<bigint> => {
  const inside = edges.flatMap((edge) => [edge, -edge]).filter((n) => n >= min && n <= max);
  return fc.oneof(fc.constant(0n), fc.constantFrom(...inside), fc.bigInt({ min, max }));
};
const numbers = (min: number, max: number): fc.Arbitrary<number> =>
  bigints(BigInt(min), BigInt(max)).map(Number);
const text = fc.oneof(
  { withCrossShrink: true, depthSize: "small" },
  {
    arbitrary: keysOrEmpty().map((key) => key.replaceAll(/[\p{Surrogate}\ufeff]/gu, "?")),
    weight: 48,
  },
  {
    arbitrary: fc.constantFrom(
      "",
      "é",
      "\ufffd",
      "\u0000",
      "\ud7ff\ue000",
      FRAGILE_TEXT,
      "a\u0080\u07ff\u0800\uffff\u{10000}",
    ),
    weight: 48,
  },
  {
    arbitrary: fc.constantFrom(126, 127, 128, 129, 300).map((size) => "x".repeat(size)),
    weight: 1,
  },
);
/** Views into a larger buffer. */
const bytes = fc
  .oneof(
    { withCrossShrink: true },
    fc.uint8Array({ maxLength: 6 }),
    fc.uint8Array({ minLength: 126, maxLength: 130 }),
  )
  .map((content) => new Uint8Array([9, ...content, 9]).subarray(1, content.length + 1));
const odd = [1.5, -1, 5e-324, Number.MAX_VALUE, Infinity, -Infinity, Number.NaN];
const values: Readonly<Record<Stub.ScalarType, fc.Arbitrary<unknown>>> = {
  int32: numbers(-(2 ** 31), 2 ** 31 - 1),
  string: text,
  sint32: numbers(-(2 ** 31), 2 ** 31 - 1),
  uint32: numbers(0, 2 ** 32 - 1),
  fixed32: numbers(0, 2 ** 32 - 1),
  int64: bigints(-(2n ** 63n), 2n ** 63n - 1n),
  uint64: bigints(0n, 2n ** 64n - 1n),
  bool: fc.boolean(),
  // Adding 0 turns -0, which is polish, into 0.
  double: fc.oneof(
    fc.constant(0),
    fc.constantFrom(...odd),
    fc.double().map((it) => it + 0),
  ),
  bytes,
};

/** A field with the values that it has in the messages of one input, taken in turn. */
interface DrawnField {
  readonly name: string;
  readonly number: number;
  readonly repeated: boolean;
  readonly type: Stub.ScalarType | "itself" | readonly DrawnField[];
  readonly values: readonly unknown[];
  readonly counts: readonly number[];
  /** In the older schema the field is missing (0), retyped (1, 2) or the same. */
  readonly change: number;
}
const fieldNumbers = fc.oneof(
  fc.integer({ min: 1, max: 17 }),
  fc.constantFrom(15, 16, 2_047, 2_048, 2 ** 18, 2 ** 25, 2 ** 28, 2 ** 29 - 1),
);
const drawnFields = (depth: number): fc.Arbitrary<readonly DrawnField[]> => {
  const present = fc.array(fc.boolean(), { minLength: 1, maxLength: 3 });
  const kinds = Object.entries(values).map(([type, value]) =>
    fc.record({
      type: fc.constant(type as Stub.ScalarType),
      values: fc.array(fc.option(value, { nil: undefined, freq: 6 }), {
        minLength: 1,
        maxLength: 4,
      }),
    }),
  );
  const nested = {
    arbitrary: fc.record({ type: drawnFieldsBelow(depth), values: present }),
    weight: depth > 0 ? 5 : 0,
  };
  const kind = fc.oneof({ withCrossShrink: true }, ...kinds, nested);
  return fc.uniqueArray(
    fc
      .record({
        name: fc.constantFrom(..."abcdefgh".split("")),
        number: fieldNumbers,
        repeated: fc.boolean(),
        counts: fc.array(fc.nat(4), { minLength: 1, maxLength: 3 }),
        change: fc.nat(5),
        kind,
      })
      .map(({ kind, ...field }): DrawnField => ({ ...field, ...kind })),
    { maxLength: 6, comparator: (a, b) => a.name === b.name || a.number === b.number },
  );
};
function drawnFieldsBelow(depth: number): fc.Arbitrary<"itself" | readonly DrawnField[]> {
  if (depth === 0) return fc.constant("itself");
  return fc.oneof({ arbitrary: drawnFields(depth - 1), weight: 3 }, fc.constant("itself" as const));
}

/** With `older`, as an earlier version knows it: some fields unknown, some of another type. */
function typeOf(drawn: readonly DrawnField[], older = false): Stub.MessageType {
  const fields: Stub.Field[] = [];
  const type: Stub.MessageType = { fields };
  for (const { name, number, repeated, type: kind, change } of drawn) {
    const inner = kind === "itself" ? type : typeof kind === "string" ? kind : typeOf(kind, older);
    const field = { name, number, type: inner, repeated };
    const others = retyped[writtenAs(field)]!;
    const [other, list] = others[change % others.length]!;
    if (!older || change > 2) fields.push(field);
    else if (change > 0) fields.push({ name, number, type: other, repeated: list });
  }
  return type;
}
/** By the wire type that is written: types for which it is unexpected, and whether they are repeated. */
const retyped: Readonly<Record<number, readonly (readonly [Type, boolean])[]>> = {
  0: [
    ["fixed32", false],
    ["string", true],
    ["double", true],
  ],
  1: [
    ["int32", false],
    ["bool", true],
    [{ fields: [] }, true],
  ],
  2: [
    ["fixed32", false],
    ["bool", false],
    ["double", false],
  ],
  5: [
    ["double", false],
    ["bytes", true],
    ["int64", true],
  ],
};

/** Message number `turn` of the values that were drawn. */
function messageOf(drawn: readonly DrawnField[], turn: number, depth = 0): Stub.Message {
  const pick = <T>(list: readonly T[], at: number): T => list[at % list.length]!;
  const one = ({ type, values }: DrawnField, at: number): unknown =>
    typeof type === "string" && type !== "itself"
      ? pick(values, at)
      : messageOf(type === "itself" ? drawn : type, at + 1, depth + 1);
  const entries = drawn.flatMap((field): [string, unknown][] => {
    const { name, type, values, counts, repeated } = field;
    const isMessage = type === "itself" || typeof type !== "string";
    if (isMessage && (depth > 2 || pick(values, turn) !== true)) return [];
    if (!repeated) return [[name, one(field, turn)]];
    const all = Array.from({ length: pick(counts, turn) }, (_, i) => one(field, turn + i));
    return [[name, all.filter((value) => value !== undefined)]];
  });
  return Object.fromEntries(entries);
}

/** A single field of each of some scalar types. */
const singles: fc.Arbitrary<readonly DrawnField[]> = fc
  .record({
    types: fc.subarray(Object.keys(values) as Stub.ScalarType[]),
    first: fc.record(values),
    second: fc.record(values),
    change: fc.nat(5),
  })
  .map(({ types, first, second, change }) =>
    types.map((type, i) => ({
      name: type,
      number: 20 - i,
      repeated: false,
      type,
      values: [first[type], second[type]],
      counts: [],
      change: (change + i) % 6,
    })),
  );

interface Input {
  readonly type: Stub.MessageType;
  readonly message: Stub.Message;
  /** A second message of the same type. */
  readonly other: Stub.Message;
  /** An earlier version of the type. */
  readonly older: Stub.MessageType;
}
export const inputs: fc.Arbitrary<Input> = fc
  .oneof({ withCrossShrink: true }, drawnFields(2), singles)
  .map((drawn) => {
    const [message, other] = [messageOf(drawn, 0), messageOf(drawn, 1)];
    return { type: typeOf(drawn), message, other, older: typeOf(drawn, true) };
  });
export const layouts: fc.Arbitrary<Layout> = fc.record({
  packSizes: fc.array(fc.constantFrom(0, 1, 2, 3), { minLength: 1, maxLength: 4 }),
  order: fc.constantFrom("ascending", "descending", "interleaved"),
});

export const one = (type: Type, repeated = false): Stub.MessageType => ({
  fields: [{ name: "a", number: 1, type, repeated }],
});

function inputOf(type: Stub.MessageType, message: Stub.Message): Input {
  return { type, message, other: {}, older: type };
}
const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i + 1);

/** Lengths of 0 and around two and three varint bytes, long lists, and many fields. */
export const largeInputs: fc.Arbitrary<Input>[] = [
  ...[127, 128, 16_383, 16_384].map((size) =>
    inputOf(one(one("string")), { a: { a: `é${"x".repeat(size - 2)}` } }),
  ),
  ...(["double", "fixed32", "int32"] as const).map((type) =>
    inputOf(one(type, true), { a: upTo(300) }),
  ),
  inputOf(one(one("int32")), { a: {} }),
  inputOf(one(one("int32"), true), { a: upTo(300).map((a) => ({ a })) }),
  inputOf(
    { fields: upTo(300).map((number) => ({ name: `f${number}`, number, type: "int32" })) },
    Object.fromEntries(upTo(300).map((number) => [`f${number}`, number])),
  ),
].map((input) => fc.constant(input));

/** Past 64 and 128 KB. */
export const hugeInputs: fc.Arbitrary<Input>[] = [
  fc.constant(inputOf(one(one("bytes")), { a: { a: new Uint8Array(140_000).fill(7) } })),
  ...longTexts()
    .slice(1)
    .map((texts) => texts.map((a) => inputOf(one("string"), { a }))),
  fc.constant(8_200).map((length) => inputOf(one("double", true), { a: upTo(length) })),
];
