/** Worked cases of `trace-assembler`, for inputs that are too large or too rare to draw. */
import { equal, onShortStack, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/operations/trace-assembler/stub.ts";

export function pathCases({ criticalPath }: Pick<typeof Stub, "criticalPath">): WorkedCases {
  return {
    "the root makes 38,000 calls in a row, without a gap, and most of the stack is in use": () => {
      const root = {
        traceId: "t",
        spanId: "r",
        parentId: null,
        startMs: 0,
        endMs: 38_000,
        failed: false,
      };
      const calls = Array.from({ length: 38_000 }, (_, i) => ({
        ...root,
        spanId: `s${i}`,
        parentId: "r",
        startMs: i,
        endMs: i + 1,
      }));
      // A shorter trace comes first, so that a quadratic design is left to the budgets.
      for (const i of upTo(38_000)) if (i === 0) criticalPath([root, ...calls.slice(0, 8_000)]);
      const path = onShortStack(() => criticalPath([root, ...calls]));
      equal(path?.length, 38_000, "the number of segments");
    },
  };
}

export function crowdCases({ TailSampler }: Pick<typeof Stub, "TailSampler">): WorkedCases {
  return {
    "12,000 failed spans are due at once, in one trace or in one each": () => {
      for (const traces of [1, 12_000]) {
        const sampler = new TailSampler({ clock: { now: () => 0 }, waitMs: 0, slowMs: 5 });
        for (const i of upTo(12_000))
          sampler.add({
            traceId: `t${i % traces}`,
            spanId: `s${i}`,
            parentId: null,
            startMs: 0,
            endMs: 1,
            failed: true,
          });
        equal(sampler.flush().flat().length, 12_000, `the spans flushed from ${traces} traces`);
      }
    },
  };
}
