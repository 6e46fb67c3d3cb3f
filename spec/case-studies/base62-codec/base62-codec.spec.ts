/** Properties of `base62-codec`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, defineSpec, equal, holds, notIntegersIn, stringify, within } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/base62-codec/stub.ts";
import {
  carries,
  DIGITS,
  MAX_SECRET,
  runs,
  scrambles,
  similarSecrets,
  sizeOf,
  texts,
  valueOf,
  vectors,
  withoutLeadingZeros,
  wordEnds,
} from "./inputs.ts";

defineSpec<typeof Stub>("base62-codec", (subject, check) => {
  const { encode, decode, keyspace, encodeFixed, scramble, unscramble } = subject;
  const scrambleHundred = (from: bigint, width: number, secret: bigint): bigint[] =>
    Array.from({ length: 100 }, (_, i) => scramble(from + BigInt(i), width, secret));

  check.vector(
    "known-values",
    { claim: "numbers have the digits that were worked out by hand", rule: [1, 2], points: 10 },
    vectors,
    ([value, text]) => {
      equal(encode(value), text, `encode(${value}n)`);
      equal(decode(text), value, `decode("${text}")`);
    },
  );

  check.property(
    "round-trip",
    {
      claim: "text decodes to its exact value, which encodes to that text without leading zeros",
      rule: [1, 2],
      points: 22,
      runs: 200,
      examples: [DIGITS, ...carries, ...wordEnds, `${"0".repeat(1_100)}z`],
      // 62^687 is just below 2^4096.
      once: [texts(687, 687)],
    },
    texts(1, 24),
    (text) => {
      const value = valueOf(text);
      equal(decode(text), value, `decode("${text}")`);
      equal(encode(value), withoutLeadingZeros(text), `encode(${value}n)`);
    },
  );

  check.property(
    "fixed-width",
    {
      claim: "every value in the keyspace is padded to exactly its width",
      rule: 3,
      points: 15,
      examples: ["0", "z", "0".repeat(64), "z".repeat(64)],
    },
    fc.oneof(texts(1, 12), texts(1, 64)),
    (text) => {
      const [value, width] = [valueOf(text), text.length];
      equal(keyspace(width), sizeOf(width), `keyspace(${width})`);
      equal(encodeFixed(value, width), text, `encodeFixed(${value}n, ${width})`);
    },
  );

  // The rest of ASCII, and characters that become a digit by their low bits, case folding or parsing.
  const strangers = [
    ...Array.from({ length: 128 }, (_, code) => String.fromCharCode(code)).filter(
      (it) => !DIGITS.includes(it),
    ),
    ..."é\u00a0\u00b0\u0130\u017f\u0663\u212a\uff11\ud800".split(""),
  ];
  check.refuses(
    "strict-decode",
    { claim: "text that is not base 62 is a TypeError", rule: 7, points: 6, polish: true },
    {
      given: () => subject,
      TypeError: [
        "",
        "😀",
        ...strangers.flatMap((it) => [it, `${it}1`, `1${it}`, `1234567890${it}abcdefghij`]),
      ].map((text) => call("decode", text)),
    },
  );

  check.refuses(
    "bad-input",
    {
      claim: "a value, width or secret outside its range is a RangeError",
      rule: 8,
      points: 5,
      polish: true,
    },
    {
      given: () => subject,
      RangeError: [
        call("encode", -1n),
        ...notIntegersIn(1, 64).flatMap((width) => [
          call("keyspace", width),
          call("encodeFixed", 0n, width),
        ]),
        call("encodeFixed", -1n, 3),
        ...[1, 11, 64].map((width) => call("encodeFixed", sizeOf(width), width)),
        ...(["scramble", "unscramble"] as const).flatMap((name) => [
          ...notIntegersIn(1, 11).map((width) => call(name, 0n, width, 42n)),
          call(name, -1n, 3, 42n),
          ...[1, 11].map((width) => call(name, sizeOf(width), width, 42n)),
          ...[-1n, MAX_SECRET + 1n].map((secret) => call(name, 0n, 3, secret)),
        ]),
      ],
    },
  );

  check.property(
    "scramble-bijective",
    {
      claim: "a scrambled value stays in the keyspace, and unscramble always gets it back",
      rule: 4,
      points: 27,
      runs: 300,
      examples: Array.from({ length: 62 }, (_, i) => ({ value: BigInt(i), width: 1, secret: 42n })),
    },
    scrambles,
    ({ value, width, secret }) => {
      const args = (first: bigint): string => `(${first}n, ${width}, ${secret}n)`;
      const fits = (result: bigint, what: string): void => {
        const isInside = typeof result === "bigint" && result >= 0n && result < sizeOf(width);
        holds(isInside, what, `0n to ${sizeOf(width) - 1n}n`, stringify(result));
      };
      // First, so that a table of the values scrambled so far cannot supply the answer.
      const plain = unscramble(value, width, secret);
      fits(plain, `unscramble${args(value)}`);
      equal(
        scramble(plain, width, secret),
        value,
        `scramble${args(plain)}, after unscramble${args(value)}`,
      );

      const hidden = scramble(value, width, secret);
      fits(hidden, `scramble${args(value)}`);
      // These would mislead a cache that is keyed by the width or the secret alone.
      const otherWidth = (width % 11) + 1;
      const zero = unscramble(scramble(0n, otherWidth, secret), otherWidth, secret);
      equal(zero, 0n, `0n, scrambled and unscrambled at width ${otherWidth} with the same secret`);
      scramble(0n, otherWidth, secret ^ 1n);
      const what = `unscramble${args(hidden)}, after scramble${args(value)} and calls with another width and secret`;
      equal(unscramble(hidden, width, secret), value, what);
    },
  );

  check.vector(
    "no-pattern",
    { claim: "consecutive numbers land far apart, at irregular distances", rule: 5, points: 10 },
    runs,
    ({ from, width, secret }) => {
      const size = sizeOf(width);
      const results = scrambleHundred(from, width, secret);
      const differences = results.slice(1).map((result, i) => result - results[i]!);
      const distinct = new Set(differences.map((it) => (it + size) % size));
      const small = differences.filter((it) => (it < 0n ? -it : it) * 10_000n < size);
      const what = `between scramble(n, ${width}, ${secret}n) for n = ${from} to ${from + 99n}`;
      within(distinct.size, 90, 99, `distinct differences ${what}`);
      within(small.length, 0, 5, `small differences ${what}`);
    },
  );

  check.vector(
    "whole-secret",
    { claim: "similar secrets give different permutations", rule: 6, points: 5 },
    similarSecrets,
    ({ width, secrets: [one, other] }) => {
      const results = scrambleHundred(0n, width, one);
      const same = scrambleHundred(0n, width, other).filter((result, i) => result === results[i]);
      const what = `numbers from 0 to 99 that ${one}n and ${other}n scramble alike at width ${width}`;
      within(same.length, 0, 9, what);
    },
  );
});
