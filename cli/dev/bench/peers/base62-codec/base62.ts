import base62 from "base62";
import type * as Stub from "../../../../../katas/case-studies/base62-codec/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "takes numbers instead of bigints, rounds above 2^53, checks no input";

const numbers = Array.from({ length: 500 }, (_, i) => 62 ** 6 + i * 6_700_000_417);
const bigints = numbers.map(BigInt);

export const contests: Contest<typeof Stub>[] = [
  {
    id: "encode-decode",
    what: "encoding and decoding 500 keys of 7 digits",
    reference:
      ({ encode, decode }) =>
      () =>
        bigints.map((value) => decode(encode(value))),
    peer: () => () => numbers.map((value) => base62.decode(base62.encode(value))),
  },
];
