import { expect, test } from "vitest";
import { onShortStack } from "./short-stack.ts";

const spread = (count: number) => () => Math.max(...Array.from({ length: count }, () => 1));

test("a call with 38,000 arguments overflows the short stack only", () => {
  expect(spread(38_000)()).toBe(1);
  expect(() => onShortStack(spread(38_000))).toThrow(RangeError);
  expect(onShortStack(spread(28_000))).toBe(1);
});

test("the room does not depend on how much of the stack is in use", () => {
  const deep = <T>(work: () => T) =>
    Reflect.apply(work, undefined, Array.from({ length: 60_000 })) as T;
  expect(deep(() => onShortStack(spread(28_000)))).toBe(1);
  expect(() => deep(() => onShortStack(spread(38_000)))).toThrow(RangeError);
});
