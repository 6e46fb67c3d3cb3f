/** A row of `native_table` in CPython's _struct.c: code, size, alignment, and two functions. */
const ROW_WORDS = 5;
/** C's `long`, `size_t` and pointers, each with the 64-bit code whose row it takes over. */
const WIDE_CODES = { l: "q", L: "Q", n: "q", N: "Q", P: "Q" };

/** Gives the native formats of `struct` the sizes that they have on 64-bit Linux and macOS. */
export function widenStructCodes(words: Uint32Array): void {
  const isRow = (at: number, code: string): boolean => words[at] === code.charCodeAt(0);
  const first = words.findIndex(
    (_, at) => isRow(at, "l") && isRow(at + ROW_WORDS, "L") && isRow(at + 2 * ROW_WORDS, "n"),
  );
  const rowOf = (code: string): number => {
    for (let at = first; at >= 0 && words[at] !== 0; at += ROW_WORDS)
      if (isRow(at, code)) return at;
    throw new Error(`Python's memory has no native struct format "${code}".`);
  };
  for (const [code, wide] of Object.entries(WIDE_CODES))
    words.copyWithin(rowOf(code) + 1, rowOf(wide) + 1, rowOf(wide) + ROW_WORDS);
}
