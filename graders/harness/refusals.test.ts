import { expect, test } from "vitest";
import { judge, meta } from "../fixtures/judge-property.ts";
import { call, construct } from "./calls.ts";

test.each([
  ["none", undefined],
  ["accepts", 'add("")'],
  ["wrong error", "add(7)"],
  ["adds first", 'the state after add("") threw'],
  ["any size", "new Ring(0)"],
  ["no method", "typeof add"],
])("check.refuses, with the bug: %s", async (bug, what) => {
  class Ring {
    nodes = ["a"];
    constructor(size: number) {
      if (size < 1 && bug !== "any size") throw new RangeError();
      if (bug === "no method") Object.assign(this, { add: undefined });
    }
    add(node: string): void {
      if (bug === "adds first") this.nodes.push(node);
      if (typeof node !== "string") throw bug === "wrong error" ? new Error() : new TypeError();
      if (node === "" && bug !== "accepts") throw new RangeError();
    }
  }
  const record = await judge((check) =>
    check.refuses(
      "p",
      meta,
      {
        given: () => new Ring(1),
        unchanged: (ring) => ring.nodes,
        RangeError: [call("add", "")],
        TypeError: [call("add", 7)],
      },
      { given: () => ({ Ring }), RangeError: [construct("Ring", 0)] },
    ),
  );
  expect(record.failure?.what).toBe(what);
});
