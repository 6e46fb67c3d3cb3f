import { expect, test } from "vitest";
import { nameSharedRules, setupWords } from "./check-words.ts";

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
