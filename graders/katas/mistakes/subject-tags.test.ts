import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { findKatas } from "../catalog/catalog.ts";
import { kataPaths, modulesIn } from "../catalog/paths.ts";
import { readTags } from "./subject-tags.ts";

test.each([
  "/** @design One list, two ends. */\n// A remark.",
  "/**\n * @design One list,\n * two ends.\n */\n// A remark.",
  "/**\r\n * @design One list,\r\n *   two ends. */",
  "/**\n * @design One list,\n * two ends.\n * @fastest\n */",
  "/**\n * @design One list, two ends.\n *\n * A remark.\n */",
  "// @design One list,\n// two ends.\nexport {};",
])("a tag runs to the end of its paragraph: %j", (source) => {
  expect(readTags(source).design).toBe("One list, two ends.");
});

test("no alternative's description stops in mid-sentence", () => {
  const files = findKatas(PACKAGE_ROOT).flatMap(({ chapter, slug }) =>
    modulesIn(kataPaths(PACKAGE_ROOT, chapter, slug).altDir),
  );
  const isCut = (file: string) =>
    !/[.!?][)"]?$/.test(readTags(readFileSync(file, "utf8")).design ?? "");
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter(isCut)).toEqual([]);
});
