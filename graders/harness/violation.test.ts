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
