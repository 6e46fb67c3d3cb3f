import prettyBytes from "pretty-bytes";
import type * as Stub from "../../../../../katas/operations/capacity-estimator/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "also formats bits, signs and locales";

const sizes = Array.from({ length: 500 }, (_, i) => Math.round(1.08 ** i));

export const contests: Contest<typeof Stub>[] = [
  {
    id: "formatting",
    what: "500 sizes from bytes to petabytes",
    reference:
      ({ formatBytes }) =>
      () =>
        sizes.map((bytes) => formatBytes(bytes)),
    peer: () => () => sizes.map((bytes) => prettyBytes(bytes)),
  },
];
