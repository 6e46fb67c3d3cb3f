/** What a quantity measures. Values are stored in base units: bytes, seconds and 1/seconds. */
export const KINDS = ["count", "ratio", "bytes", "duration", "rate", "bandwidth"] as const;
export type Kind = (typeof KINDS)[number];

/** Exponents of bytes and seconds; counts and ratios have neither. */
export interface Dimension {
  readonly bytes: number;
  readonly seconds: number;
}

/** A value in base units, with its dimension. */
export interface Quantity extends Dimension {
  readonly value: number;
}

export const DIMENSIONS: Readonly<Record<Kind, Dimension>> = {
  count: { bytes: 0, seconds: 0 },
  ratio: { bytes: 0, seconds: 0 },
  bytes: { bytes: 1, seconds: 0 },
  duration: { bytes: 0, seconds: 1 },
  rate: { bytes: 0, seconds: -1 },
  bandwidth: { bytes: 1, seconds: -1 },
};

export function dimensionOf({ bytes, seconds }: Quantity): Dimension {
  return { bytes, seconds };
}

export function sameDimension(a: Dimension, b: Dimension): boolean {
  return a.bytes === b.bytes && a.seconds === b.seconds;
}

/** A dimension in words: "an amount of data", "bytes^2 per seconds". */
export function dimensionText({ bytes, seconds }: Dimension): string {
  const known = KNOWN.get(`${bytes},${seconds}`);
  if (known !== undefined) return known;
  const power = (unit: string, exponent: number): string =>
    exponent === 1 ? unit : `${unit}^${exponent}`;
  const numerator = [
    ...(bytes > 0 ? [power("bytes", bytes)] : []),
    ...(seconds > 0 ? [power("seconds", seconds)] : []),
  ].join(" x ");
  const denominator = [
    ...(bytes < 0 ? [power("bytes", -bytes)] : []),
    ...(seconds < 0 ? [power("seconds", -seconds)] : []),
  ].join(" x ");
  return denominator === ""
    ? numerator
    : `${numerator === "" ? "1" : numerator} per ${denominator}`;
}

const KNOWN: ReadonlyMap<string, string> = new Map([
  ["0,0", "a plain number"],
  ["1,0", "an amount of data"],
  ["0,1", "a time"],
  ["0,-1", "a rate"],
  ["1,-1", "a data rate"],
]);
