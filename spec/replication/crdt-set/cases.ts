/** More adds and removes than the model can follow. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/crdt-set/stub.ts";

export function tagCases(ORSet: typeof Stub.ORSet): WorkedCases {
  return {
    '140 replicas add "x", and a remove has seen all those adds but one': () => {
      const states = Array.from(upTo(140), (i) => {
        const set = new ORSet(`r${i}`);
        set.add("x");
        return JSON.stringify(set.state());
      });
      for (const unseen of [0, 139]) {
        const [a, b] = [new ORSet("a"), new ORSet("b")];
        for (const i of upTo(states.length)) {
          a.merge(JSON.parse(states[i]!) as Stub.Json);
          if (i !== unseen) b.merge(JSON.parse(states[i]!) as Stub.Json);
        }
        b.remove("x");
        a.merge(b.state());
        equal(a.has("x"), true, `has("x"), when the add of r${unseen} was not seen`);
      }
    },
    'a adds "x" 70,000 times; after every 10,000, b merges that and removes "x"': () => {
      const [a, b] = [new ORSet("a"), new ORSet("b")];
      for (const i of upTo(70_000)) {
        a.add("x");
        if (i % 10_000 < 9_999) continue;
        b.merge(a.state());
        equal(b.has("x"), true, `has("x") at b, after merging ${i + 1} adds`);
        b.remove("x");
      }
    },
  };
}

export function removalCases(ORSet: typeof Stub.ORSet): WorkedCases {
  return {
    "b removes all 1,100 elements of a, and then each merges the state of the other": () => {
      const [a, b] = [new ORSet("a"), new ORSet("b")];
      for (const i of upTo(1_100)) a.add(`e${i}`);
      b.merge(a.state());
      for (const i of upTo(1_100)) b.remove(`e${i}`);
      b.merge(a.state());
      a.merge(b.state());
      equal([a.values().length, b.values().length], [0, 0], "the sizes of a and b");
    },
  };
}
