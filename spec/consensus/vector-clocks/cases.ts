/** Repeated values, similar names and many replicas. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/vector-clocks/stub.ts";
import { throughJson } from "./replicas.ts";

export function siblingCases({ Replica }: typeof Stub): WorkedCases {
  return {
    'a puts "x" and b absorbs it; then a puts "x" and "y", both with the context of that first write':
      () => {
        const [a, b] = [new Replica("a"), new Replica("b")];
        a.put("x", {});
        b.absorb(throughJson(a.state()));
        const context = throughJson(a.get().context);
        for (const value of ["x", "y"]) a.put(value, { ...context });
        b.absorb(throughJson(a.state()));
        equal(b.get().values.toSorted(), ["x", "y"], "the values at b, after it absorbs a again");
      },
    'n1 overwrites "old" 11 times, and n11 replaces the last with "new"': () => {
      const [n1, n11] = [new Replica("n1"), new Replica("n11")];
      for (let i = 0; i < 11; i += 1) n1.put("old", throughJson(n1.get().context));
      n11.put("new", throughJson(n1.get().context));
      n1.absorb(throughJson(n11.state()));
      equal(n1.get().values, ["new"], "the values at n1, after it absorbs n11");
    },
    'a absorbs a write from each of 300 replicas, and replaces them all with "new"': () => {
      const a = new Replica("a");
      for (const i of upTo(300)) {
        const other = new Replica(`n${i}`);
        other.put("old", {});
        a.absorb(throughJson(other.state()));
      }
      equal(a.get().values.length, 300, "the number of values before the put");
      a.put("new", throughJson(a.get().context));
      equal(a.get().values, ["new"], "the values after it");
    },
  };
}
