/** Sizes that the naive node cannot follow. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/multi-leader/stub.ts";

const clock = { now: (): number => 5 };

export function stampCases(Node: typeof Stub.MultiLeaderNode): WorkedCases {
  return {
    "in one millisecond, a puts x 66,000 times and b 1,000 times; then b applies the changes of a":
      () => {
        const [a, b] = [new Node({ id: "a", clock }), new Node({ id: "b", clock })];
        for (const i of upTo(66_000)) {
          a.put("x", "from a");
          if (i < 1_000) b.put("x", "from b");
        }
        b.apply(a.changesSince().changes);
        equal(b.get("x"), "from a", 'get("x") at b');
      },
  };
}

export function cursorCases(Node: typeof Stub.MultiLeaderNode): WorkedCases {
  return {
    "a deletes x and puts 12,000 keys, and b gets it all in one batch": () => {
      const [a, b] = [new Node({ id: "a", clock }), new Node({ id: "b", clock })];
      a.put("x", "1");
      const first = a.changesSince();
      a.delete("x");
      for (const i of upTo(12_000)) a.put(`k${i}`, "1");
      const { changes } = a.changesSince(first.cursor);
      equal(changes.length, 12_001, "the number of changes");
      b.apply(changes);
      b.apply(first.changes);
      equal([b.get("k0"), b.get("k11999")], ["1", "1"], "the first and last key at b");
      equal(b.values("x"), [], 'values("x") at b, after the deleted put arrives late');
    },
    "one cursor is used again after each of 1,100 puts of x": () => {
      const a = new Node({ id: "a", clock });
      a.put("y", "1");
      const { cursor } = a.changesSince();
      for (const i of upTo(1_100)) {
        a.put("x", "1");
        equal(a.changesSince(cursor).changes.length, 1, `the number of changes in batch ${i + 1}`);
      }
    },
  };
}
