/** More adds, and larger ones, than a script has. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/crdt-counter/stub.ts";

export function sumCases(PNCounter: typeof Stub.PNCounter): WorkedCases {
  return {
    "a adds 2^52 and then 1, 70,000 times, and b merges after every 10,000": () => {
      const [a, b] = [new PNCounter("a"), new PNCounter("b")];
      a.add(2 ** 52);
      for (const i of upTo(70_000)) {
        a.add(1);
        if (i % 10_000 === 9_999) b.merge(a.state());
      }
      equal(b.value(), 2 ** 52 + 70_000, "the value at b");
    },
  };
}
