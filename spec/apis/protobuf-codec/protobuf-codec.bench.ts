/** Budgets of `protobuf-codec`: small messages, and long lists. */
import { defineBench } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/apis/protobuf-codec/stub.ts";

type Subject = typeof Stub;
const random = new SeededRandom(1);
const user: Stub.MessageType = {
  fields: [
    { name: "id", number: 1, type: "int32" },
    { name: "name", number: 2, type: "string" },
    { name: "score", number: 3, type: "double" },
    { name: "active", number: 4, type: "bool" },
    { name: "createdMs", number: 5, type: "int64" },
    { name: "tags", number: 6, type: "string", repeated: true },
  ],
};
const users = Array.from({ length: 200 }, (_, i) => ({
  id: random.below(2 ** 31),
  name: `user ${random.below(1_000_000)}`,
  score: random.next() * 100,
  active: i % 2 === 0,
  createdMs: 1_700_000_000_000n + BigInt(i),
  tags: ["alpha", "beta", "gamma-delta"],
}));
const series: Stub.MessageType = {
  fields: [
    { name: "values", number: 1, type: "uint32", repeated: true },
    { name: "names", number: 2, type: "string", repeated: true },
  ],
};
/** Varints of one to five bytes. */
const values = Array.from({ length: 50_000 }, (_, i) => random.below(2 ** (1 + (i % 32))));

function roundTrip({ encode, decode }: Subject, size: number): () => void {
  const message = { values: values.slice(0, size), names: values.slice(0, size / 10).map(String) };
  return () => {
    decode(series, encode(series, message));
  };
}

export const bench = defineBench<Subject>("protobuf-codec", {
  workloads: [
    {
      id: "small-messages",
      rule: 12,
      what: "round trips of 200 small messages",
      maxRatio: 30,
      setup: ({ encode, decode }) => {
        return () => {
          for (const message of users) decode(user, encode(user, message));
        };
      },
    },
  ],
  growth: [
    {
      id: "packed-grows",
      rule: 12,
      what: "a round trip, by list length",
      sizes: [500, 5_000, 50_000],
      maxExcess: 0.4,
      setup: roundTrip,
    },
    {
      // In a round trip, the time of `encode` hides most of a slow `decode`.
      id: "decode-grows",
      rule: 12,
      what: "decoding a packed list, by its length",
      sizes: [500, 5_000, 50_000],
      maxExcess: 0.4,
      setup: ({ encode, decode }, size) => {
        const bytes = encode(series, { values: Array.from({ length: size }, () => 2 ** 30 - 1) });
        return () => decode(series, bytes);
      },
    },
  ],
});
