import { expect, test } from "vitest";
import { stringify } from "./violation.ts";

const bare = (fields: object): object => Object.assign(Object.create(null), fields);

test.each([
  [bare({ setup: bare({ size: 1 }), steps: [bare({})] }), '{"setup":{"size":1},"steps":[{}]}'],
  [bare({ key: '"{__proto__:null,' }), '{"key":"\\"{__proto__:null,"}'],
  [JSON.parse('{"__proto__":null}'), '{["__proto__"]:null}'],
])("shows an object's data, and not whether it has a prototype: %#", (value, text) => {
  expect(stringify(value)).toBe(text);
});

function hash32(text: string): number {
  return text.length;
}

class Filter {
  hash = hash32;
  bits = Uint8Array.of(1);
}

const cyclic: Record<string, unknown> = { onEvict: () => 1 };
cyclic["self"] = cyclic;

test.each([
  [hash32, "[function hash32]"],
  [Filter, "[function Filter]"],
  [new Filter(), '{"hash":[function hash],"bits":Uint8Array.from([1])}'],
  [[{ clock: { now() {} } }, () => 1], '[{"clock":{"now":[function now]}},[function]]'],
  [new Map([["a", new Set([Math.max])]]), 'new Map([["a",new Set([[function max]])]])'],
  [cyclic, '{"onEvict":[function onEvict],"self":[cyclic]}'],
  [{ text: "(x) => class {}" }, '{"text":"(x) => class {}"}'],
])("a function shows its name and no source: %#", (value, text) => {
  expect(stringify(value)).toBe(text);
});
