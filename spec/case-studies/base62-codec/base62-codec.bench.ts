/** Budgets of `base62-codec`. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/base62-codec/stub.ts";

const SECRET = 0x9e37_79b9_7f4a_7c15n;

export const bench = defineBench<typeof Stub>("base62-codec", {
  workloads: [
    {
      id: "scramble-hot",
      rule: 9,
      what: "500 numbers to scrambled keys of 7 digits, and back",
      // A round function that hashes text takes many times as long as one that multiplies.
      maxRatio: 50,
      setup: ({ decode, encodeFixed, scramble, unscramble }) =>
        inBatches(keyNumbers(), 500, (value) => {
          const key = encodeFixed(scramble(value, 7, SECRET), 7);
          return unscramble(decode(key), 7, SECRET);
        }),
    },
  ],
  growth: [
    {
      id: "digits-grow",
      rule: 9,
      what: "encoding and decoding, by number of digits",
      sizes: [60, 190, 600],
      // At these sizes the reference is still almost linear, and the rule allows n².
      maxExcess: 0.8,
      setup: ({ encode, decode }, size) => {
        const values = [3n, 7n].map((divisor) => 62n ** BigInt(size) / divisor);
        return inBatches(values, 2, (value) => decode(encode(value)));
      },
    },
  ],
});

function keyNumbers(): bigint[] {
  const random = new SeededRandom(1);
  return Array.from({ length: 5_000 }, () => BigInt(random.below(62 ** 7)));
}
