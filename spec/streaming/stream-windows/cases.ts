/** Worked cases of `stream-windows`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/streaming/stream-windows/stub.ts";

export function backlogCases({ Windower }: Pick<typeof Stub, "Windower">): WorkedCases {
  return {
    "12,000 windows of one key fire at once": () => {
      const windower = new Windower({ sizeMs: 1 });
      for (const time of upTo(12_000)) windower.add("a", time);
      const results = windower.advance(12_000);
      equal(results.length, 12_000, "the number of results");
      equal(
        results.every(({ start }, i) => start === i),
        true,
        "whether they are in order",
      );
    },
    "one window of 12,000 keys fires": () => {
      const windower = new Windower({ sizeMs: 1 });
      for (const i of upTo(12_000)) windower.add(`k${i}`, 0);
      equal(windower.advance(1).length, 12_000, "the number of results");
    },
  };
}
