import base62 from "sindresorhus-base62";
import type * as Stub from "../../../../../katas/case-studies/base62-codec/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "@sindresorhus/base62, which has no scrambler";

const values = Array.from({ length: 500 }, (_, i) => BigInt(62 ** 6 + i * 6_700_000_417));

export const contests: Contest<typeof Stub>[] = [
  {
    id: "encode-decode",
    what: "encoding and decoding 500 keys of 7 digits",
    reference:
      ({ encode, decode }) =>
      () =>
        values.map((value) => decode(encode(value))),
    peer: () => () => values.map((value) => base62.decodeBigInt(base62.encodeBigInt(value))),
  },
];
