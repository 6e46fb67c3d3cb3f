/** Numbers for `base62-codec`. They are built from their digits, so the expected text is known. */
import fc from "fast-check";

export const DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
export const MAX_SECRET = 2n ** 64n - 1n;

export const sizeOf = (width: number): bigint => 62n ** BigInt(width);

/** The definition: the sum of each digit times its place value. */
export function valueOf(text: string): bigint {
  let [sum, place] = [0n, 1n];
  for (const digit of text.split("").toReversed()) {
    sum += BigInt(DIGITS.indexOf(digit)) * place;
    place *= 62n;
  }
  return sum;
}

function textOf(value: bigint): string {
  return (value < 62n ? "" : textOf(value / 62n)) + DIGITS.charAt(Number(value % 62n));
}

export const withoutLeadingZeros = (text: string): string => text.replace(/^0+(?=.)/, "");

const digit = fc.constantFrom(...DIGITS.split(""));

/** Random digits, or runs of 0, 1 and z: these lie at and around the powers of 62. */
export function texts(minLength: number, maxLength: number): fc.Arbitrary<string> {
  const of = (unit: fc.Arbitrary<string>): fc.Arbitrary<string> =>
    fc.string({ unit, minLength, maxLength, size: "max" });
  return fc.oneof(of(digit), of(digit), of(fc.constantFrom("0", "0", "0", "1", "z")));
}

/** Computed by hand. */
export const vectors: readonly (readonly [bigint, string])[] = [
  [0n, "0"],
  [10n, "A"],
  [61n, "z"],
  [62n, "10"],
  [125n, "21"],
  [3_843n, "zz"],
  [3_844n, "100"],
  [11_157n, "2tx"],
  [2n ** 53n - 1n, "fFgnDxSe7"],
  [2n ** 64n - 1n, "LygHa16AHYF"],
];

/** The last text of each length, and the first of the next. */
export const carries: string[] = Array.from({ length: 24 }, (_, i) => [
  "z".repeat(i + 1),
  `1${"0".repeat(i + 1)}`,
]).flat();

/** At and beside the ends of machine words, of exact floats and of the tested range. */
export const wordEnds: string[] = [
  ...[31n, 32n, 53n, 63n, 64n, 128n, 1_024n].flatMap((bits) =>
    [-1n, 0n, 1n].map((offset) => 2n ** bits + offset),
  ),
  2n ** 4_096n - 1n,
].map(textOf);

export const scrambles = fc.integer({ min: 1, max: 11 }).chain((width) =>
  fc.record({
    value: fc.oneof(texts(width, width).map(valueOf), fc.constantFrom(0n, sizeOf(width) - 1n)),
    width: fc.constant(width),
    secret: fc.oneof(fc.constantFrom(0n, 1n, MAX_SECRET), fc.bigInt(0n, MAX_SECRET)),
  }),
);

const SECRET = 0x9e37_79b9_7f4a_7c15n;

/** 21 runs. A random permutation fails one with probability C(99, 6) × (2 / 10^4)^6 < 10^-13. */
export const runs = [5, 6, 7, 8, 9, 10, 11].flatMap((width) => [
  { from: 0n, width, secret: 0n },
  { from: sizeOf(width) / 3n, width, secret: SECRET },
  { from: sizeOf(width) - 100n, width, secret: MAX_SECRET },
]);

/** Two random permutations agree on 10 of 100 with probability C(100, 10) / 62^40 < 10^-58. */
export const similarSecrets = [
  ...Array.from({ length: 64 }, (_, bit) => ({
    width: 4 + (bit % 8),
    secrets: [SECRET, SECRET ^ (1n << BigInt(bit))] as const,
  })),
  // The outer bits of each half, at the narrowest and the widest keyspace.
  ...[0n, 31n, 32n, 63n].flatMap((bit) =>
    [4, 11].map((width) => ({ width, secrets: [42n, 42n ^ (1n << bit)] as const })),
  ),
  // The same secret modulo a well-known prime.
  ...[2n ** 31n - 1n, 2n ** 61n - 1n, 1_000_000_007n].map((prime) => ({
    width: 7,
    secrets: [42n, 42n + prime] as const,
  })),
  // The same secret once it is reduced to the keyspace, or its halves are folded together.
  { width: 4, secrets: [42n, 42n + sizeOf(4)] as const },
  { width: 7, secrets: [1n, 1n << 32n] as const },
  // The same secret once it loses its sign or is inverted, or 0 is replaced by a default.
  ...[1n, 42n].map((secret) => ({ width: 7, secrets: [secret, 2n ** 64n - secret] as const })),
  ...[1n, SECRET, MAX_SECRET].map((secret) => ({ width: 7, secrets: [0n, secret] as const })),
];
