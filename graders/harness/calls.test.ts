import { expect, test } from "vitest";
import { call, callAt, perform } from "./calls.ts";
import { stringify } from "./violation.ts";

test("a call prints as source code and runs on its receiver", () => {
  const step = call("add", 'a"b', 2);
  expect(stringify(step)).toBe('add("a\\"b", 2)');
  const receiver = {
    base: 40,
    add(_: string, weight: number): number {
      return this.base + weight;
    },
  };
  expect(perform(receiver, step)).toBe(42);
  expect(stringify(call("pick"))).toBe("pick()");
  const later = callAt(120, "add", "a", 2);
  expect(stringify(later)).toBe('at 120 ms: add("a", 2)');
  expect(perform(receiver, later)).toBe(42);
});
