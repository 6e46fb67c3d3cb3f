import { expect, test } from "vitest";
import { nameSharedRules, propertyTitle, setupWords } from "./check-words.ts";

test("a setup is put into words", () => {
  expect(setupWords('{"capacity":2,"onEvict":"returns","showsKeys":true}').split("\n")).toEqual([
    "capacity: 2",
    "onEvict: a callback that returns normally",
    "the test also looks at the keys",
  ]);
});

test.each(['{"a":Number.NaN}', '{"a":-0}', "[1]"])("the setup %s stays exact", (setup) => {
  expect(setupWords(setup)).toBe(setup);
});

test("a shared rule is named, and the product is left alone", () => {
  expect(nameSharedRules("Like S3. **S3. Instances**")).toBe(
    "Like S3. **Shared rule S3: Instances**",
  );
});

test.each([
  ["a full cache evicts", "A full cache evicts"],
  ["onEvict runs once", "onEvict runs once"],
  ["get(key) is a use", "get(key) is a use"],
  [undefined, "Any capacity"],
])("the heading of a property that claims %s", (claim, title) => {
  expect(propertyTitle({ id: "any-capacity", claim })).toBe(title);
});
