import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/response-aggregator/stub.ts";

export function errorCases({
  aggregate,
  PartFailedError,
}: Pick<typeof Stub, "aggregate" | "PartFailedError">): WorkedCases {
  return {
    "one load resolves with an Error, and an optional one rejects with a PartFailedError of its own":
      async () => {
        const part = { needs: [], timeoutMs: 9, fallback: 0 };
        // The error comes from a nested page, whose parts may have the same names.
        for (const inner of ["inner", "rejects", "resolves", "0"]) {
          const { degraded } = await aggregate(
            [
              { ...part, name: "resolves", load: async () => new Error("a value") },
              { ...part, name: "rejects", load: () => Promise.reject(new PartFailedError(inner)) },
            ],
            { scheduler: { now: () => 0, after: () => () => {} }, deadlineMs: 50 },
          );
          equal(degraded, ["rejects"], `the degraded parts, if that error names "${inner}"`);
        }
      },
  };
}
