/** Streams and keys for `count-min-sketch`. */
import fc from "fast-check";
import { plainKeys } from "kata/harness";

export type Stream = readonly (readonly [key: string, count: number])[];

/** So narrow that keys collide. */
export const smallSizes = fc.record({
  epsilon: fc.constantFrom(0.5, 0.99, 0.1),
  delta: fc.constantFrom(0.5, 0.1, 0.001),
});

export const streams: fc.Arbitrary<Stream> = fc.array(
  fc.tuple(plainKeys(), fc.integer({ min: 1, max: 1_000 })),
  { maxLength: 20 },
);

/** `prefix-0`, `prefix-1`, and so on, each with the same count. */
export function numbered(prefix: string, keys: number, count: number): Stream {
  return Array.from({ length: keys }, (_, i) => [`${prefix}-${i}`, count]);
}

export function totalOf(stream: Stream): number {
  return stream.reduce((sum, [, count]) => sum + count, 0);
}
