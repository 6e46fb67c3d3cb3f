/** More keys, longer keys and more denied calls than any script has. */
import { awkward, equal, type LimiterCall, upTo, type WorkedCases } from "kata/harness";
import type { Decision } from "./judges.ts";

/** Builds a limiter that allows each key one call in about a second. */
type Open = () => (call: LimiterCall) => Decision;

const KEYS = 130_000;
/** Each pair has the same 32-bit hash: in Java's `hashCode`, in FNV-1a and in djb2. */
const COLLIDING_KEYS = ["Aa", "BB", "costarring", "liquid", "hetairas", "mentioner"];

export function keyCases(open: Open): WorkedCases {
  return {
    // A limiter that evicts keys may be too slow to finish the next case.
    "at one call a second, 12,000 keys call at 0 ms, and the first again at 500 ms": () => {
      const ask = open();
      for (const i of upTo(awkward.PAST_CAPS.batch)) ask({ at: 0, tryAcquire: [`k${i}`] });
      equal(ask({ at: 500, tryAcquire: ["k0"] }).allowed, false, 'allowed for "k0" at 500 ms');
    },
    "at one call a second, 130,000 keys call at 0 ms, and some again at 500, 1,100 and 5,000 ms":
      () => {
        const alone = open();
        alone({ at: 0, tryAcquire: ["a"] });
        const isBackAt1100 = alone({ at: 1_100, tryAcquire: ["a"] }).allowed;
        const ask = open();
        const expectAllowed = (at: number, key: string, expected: boolean): void => {
          const { allowed } = ask({ at, tryAcquire: [key] });
          if (allowed !== expected) equal(allowed, expected, `allowed for "${key}" at ${at} ms`);
        };
        for (const i of upTo(KEYS)) expectAllowed(0, `k${i}`, true);
        for (const i of upTo(KEYS / 100)) expectAllowed(500, `k${100 * i}`, false);
        for (const i of upTo(KEYS / 100)) expectAllowed(1_100, `k${100 * i + 50}`, isBackAt1100);
        for (const i of upTo(KEYS / 100)) expectAllowed(5_000, `k${KEYS - 1 - 100 * i}`, true);
      },
    "at one call a second, keys that common hash functions confuse call twice": () =>
      allowsEachOnce(open, COLLIDING_KEYS, (i) => `"${COLLIDING_KEYS[i]}"`),
  };
}

export function longKeyCases(open: Open): WorkedCases {
  return {
    "at one call a second, three keys of 70,000 characters that differ in the middle call twice":
      () => allowsEachOnce(open, awkward.longKeys(70_000), (i) => `key ${i + 1}`),
  };
}

export function denialCases(open: Open): WorkedCases {
  return {
    "at one call a second, a key calls 12,000 times at 0 ms, and again at 1,100 and 5,000 ms":
      () => {
        const [pushy, patient] = [open(), open()];
        patient({ at: 0, tryAcquire: ["a"] });
        for (const _ of upTo(awkward.PAST_CAPS.batch)) pushy({ at: 0, tryAcquire: ["a"] });
        for (const at of [1_100, 5_000]) {
          const what = `the decision at ${at} ms, compared with that for a key that was never denied`;
          equal(pushy({ at, tryAcquire: ["a"] }), patient({ at, tryAcquire: ["a"] }), what);
        }
      },
  };
}

function allowsEachOnce(open: Open, keys: readonly string[], nameOf: (i: number) => string): void {
  const ask = open();
  for (const expected of [true, false]) {
    for (const [i, key] of keys.entries()) {
      equal(ask({ at: 0, tryAcquire: [key] }).allowed, expected, `allowed for ${nameOf(i)}`);
    }
  }
}
