/** Worked cases of `metrics-registry`, for inputs that are too large or too rare to draw. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/operations/metrics-registry/stub.ts";

export function limitCases({ Registry }: Pick<typeof Stub, "Registry">): WorkedCases {
  return {
    "12,001 series arrive at a limit of 12,000": () => {
      const registry = new Registry({
        metrics: [{ name: "hits", help: "Hits." }],
        maxSeries: 12_000,
      });
      for (const i of upTo(12_001))
        equal(registry.record("hits", { id: `${i}` }, 1), i < 12_000, `record ${i + 1}`);
      equal(registry.expose().trimEnd().split("\n").length, 12_002, "the number of lines");
    },
  };
}
