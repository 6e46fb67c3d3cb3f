const MAX_LENGTH = 10;
/** A counter hands out runs of codes that differ only in one character. Scattered codes have few such twins. */
const MIN_RUN = 8;

/** How many codes a scheme can make, as far as a few thousand of its codes show. */
export interface Room {
  readonly codes: number;
  readonly reason: string;
}

/** Every doubt goes to the design: a character that has not changed yet may be part of a clock. */
export function roomOf(codes: readonly string[]): Room {
  const alphabet = new Set(codes.join("")).size;
  const length = isCounting(codes) ? MAX_LENGTH : Math.max(...codes.map((it) => it.length));
  const [first = 1, ...others] = Array.from(
    { length },
    (_, at) => new Set(codes.map((code) => code.padStart(length)[at])).size,
  );
  const reason = `codes such as ${codes[0]} have up to ${length} characters, from an alphabet of ${alphabet}`;
  // A scattered number with an upper limit, such as a 32-bit hash, uses few characters in the first place.
  if (first > 1 && first < alphabet && others.every((used) => used >= alphabet)) {
    const limited = `${reason}, and the first character takes only ${first} values`;
    return { codes: first * alphabet ** (length - 1), reason: limited };
  }
  return { codes: alphabet ** length, reason };
}

function isCounting(codes: readonly string[]): boolean {
  const runsWithout = (cut: (code: string) => string): number => new Set(codes.map(cut)).size;
  const runs = Math.min(
    runsWithout((code) => code.slice(0, -1)),
    runsWithout((code) => code.slice(1)),
  );
  return codes.length >= MIN_RUN * runs;
}
