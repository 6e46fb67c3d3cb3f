/** More keys, and longer ones, than any script has. */
import { awkward, equal, type LimiterCall, upTo, type WorkedCases } from "kata/harness";
import type { Decision } from "./judges.ts";

const KEYS = 105_000;

/** @param open builds a limiter that allows each key one call in about a second */
export function keyCases(open: () => (call: LimiterCall) => Decision): WorkedCases {
  return {
    "at one call a second, 105,000 keys call at 0 ms, and some again at 500 and 5,000 ms": () => {
      const ask = open();
      const expectAllowed = (at: number, key: string, expected: boolean): void => {
        const { allowed } = ask({ at, tryAcquire: [key] });
        if (allowed !== expected) equal(allowed, expected, `allowed for "${key}" at ${at} ms`);
      };
      for (const i of upTo(KEYS)) expectAllowed(0, `k${i}`, true);
      for (const i of upTo(KEYS / 100)) expectAllowed(500, `k${100 * i}`, false);
      for (const i of upTo(KEYS / 100)) expectAllowed(5_000, `k${KEYS - 1 - 100 * i}`, true);
    },
    "at one call a second, three keys of 70,000 characters that differ in the middle call twice":
      () => {
        const ask = open();
        for (const expected of [true, false]) {
          for (const [i, key] of awkward.longKeys(70_000).entries()) {
            equal(ask({ at: 0, tryAcquire: [key] }).allowed, expected, `allowed for key ${i + 1}`);
          }
        }
      },
  };
}
