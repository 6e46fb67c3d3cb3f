/** Sizes that the naive node cannot follow, and strings that scripts do not make. */
import { awkward, equal, stringify, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/multi-leader/stub.ts";

const clock = { now: (): number => 5 };

/** Each node puts x at the same time, and the first node then sees all of these writes. */
function conflict(
  Node: typeof Stub.MultiLeaderNode,
  writes: readonly { id: string; value: string }[],
): Stub.MultiLeaderNode {
  const [first, ...others] = writes.map(({ id, value }) => {
    const node = new Node({ id, clock });
    node.put("x", value);
    return node;
  });
  for (const other of others) first!.apply(other.changesSince().changes);
  return first!;
}

function keepsValues(Node: typeof Stub.MultiLeaderNode, values: readonly string[]): void {
  const node = conflict(
    Node,
    values.map((value, i) => ({ id: `n${i}`, value })),
  );
  equal(node.values("x"), values.toSorted(), 'values("x")');
  equal(node.get("x"), values.at(-1), 'get("x")');
}

function breaksTie(Node: typeof Stub.MultiLeaderNode, loser: string, winner: string): void {
  const writes = [
    { id: loser, value: "lost" },
    { id: winner, value: "won" },
  ];
  for (const order of [writes, writes.toReversed()]) {
    const what = `get("x") after a tie between ${stringify(loser)} and ${stringify(winner)}`;
    equal(conflict(Node, order).get("x"), "won", what);
  }
}

export function valueCases(Node: typeof Stub.MultiLeaderNode): WorkedCases {
  return {
    "nodes put values that look alike, are long, or sort differently by code point": () => {
      keepsValues(Node, ["a ", "a", " a", "é", "e\u0301", "\uff5e", "😀"]);
      keepsValues(Node, awkward.longKeys(70_000));
    },
  };
}

export function oddNameCases(Node: typeof Stub.MultiLeaderNode): WorkedCases {
  return {
    "nodes put values that look like marks for a delete": () =>
      keepsValues(Node, ["undefined", "__deleted__", "__tombstone__", "__proto__", " ", "\0"]),
    "nodes with blank or unusual IDs put x at the same time": () => {
      breaksTie(Node, " ", "a");
      breaksTie(Node, "a", "a ");
      breaksTie(Node, "😀", "\uff5e");
    },
  };
}

export function stampCases(Node: typeof Stub.MultiLeaderNode): WorkedCases {
  return {
    "nodes with numbers in their IDs put x at the same time": () => {
      breaksTie(Node, "10", "9");
      breaksTie(Node, "n10", "n9");
    },
    "in one millisecond, a puts x 66,000 times and b 1,000 times; c puts x in the next; then b and c apply the changes of a":
      () => {
        const [a, b] = [new Node({ id: "a", clock }), new Node({ id: "b", clock })];
        for (const i of upTo(66_000)) {
          a.put("x", "from a");
          if (i < 1_000) b.put("x", "from b");
        }
        b.apply(a.changesSince().changes);
        equal(b.get("x"), "from a", 'get("x") at b');
        const c = new Node({ id: "c", clock: { now: () => clock.now() + 1 } });
        c.put("x", "from c");
        c.apply(a.changesSince().changes);
        equal(c.get("x"), "from c", 'get("x") at c');
      },
  };
}

export function cursorCases(Node: typeof Stub.MultiLeaderNode): WorkedCases {
  return {
    "a deletes x and puts 4,200 keys, and b gets it all in one batch": () => {
      const [a, b] = [new Node({ id: "a", clock }), new Node({ id: "b", clock })];
      a.put("x", "1");
      const first = a.changesSince();
      a.delete("x");
      for (const i of upTo(4_200)) a.put(`k${i}`, "1");
      const { changes } = a.changesSince(first.cursor);
      equal(changes.length, 4_201, "the number of changes");
      b.apply(changes);
      b.apply(first.changes);
      equal([b.get("k0"), b.get("k4199")], ["1", "1"], "the first and last key at b");
      equal(b.values("x"), [], 'values("x") at b, after the deleted put arrives late');
    },
    "a puts 66,000 keys and makes a batch, then puts one more and uses that batch's cursor": () => {
      const a = new Node({ id: "a", clock });
      for (const i of upTo(66_000)) {
        a.put(`k${i}`, "1");
        // If batches take quadratic time, this one makes `upTo` end the case before the large one.
        if (i === 16_000) a.changesSince();
      }
      const { changes, cursor } = a.changesSince();
      equal(changes.length, 66_000, "the number of changes in the first batch");
      a.put("k0", "2");
      equal(a.changesSince(cursor).changes.length, 1, "the number of changes in the second batch");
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
