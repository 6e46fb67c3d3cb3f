import { runInNewContext } from "node:vm";
import fc from "fast-check";
import { expect, test } from "vitest";
import { EXPAND_WORDS, shortenWords } from "./shorten-words.ts";

const expandWords = runInNewContext(`(${EXPAND_WORDS})`, { TextDecoder }) as (
  bytes: Uint8Array,
) => string;

test("any text comes back", () => {
  const unit = fc.constantFrom(
    "cache",
    "Key",
    " ",
    ";",
    "),",
    "\n",
    "\0",
    "\u001f",
    "é",
    "😀",
    "$&",
  );
  const comesBack = fc.property(fc.string({ unit, maxLength: 80, size: "max" }), (text) => {
    expect(expandWords(shortenWords(text))).toBe(text);
  });
  fc.assert(comesBack, { seed: 1 });
});

test("a text with more common words than there are codes gets shorter, and comes back", () => {
  const words = Array.from({ length: 5_000 }, (_, at) =>
    `word${at} `.replace(/\d/g, (digit) => "abcdefghij".charAt(Number(digit))),
  );
  const text = `${words.join("").repeat(5)}\n`;
  const short = shortenWords(text);
  expect(short.length).toBeLessThan(text.length);
  expect(expandWords(short)).toBe(text);
});
