import { expect, test } from "vitest";
import { CHECK_GUIDES } from "../../../designs/rules/look-up.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { readIndex } from "../../../katas/catalog/read-index.ts";
import { OWN_ADVICE } from "./advice.ts";

test("every lesson and kata that a report can recommend exists", async () => {
  const index = await readIndex({ root: PACKAGE_ROOT });
  const known = new Set(index.flatMap(({ chapter, slug }) => [chapter, slug]));
  const ofRules = [...CHECK_GUIDES.values()].flatMap(({ interview }) => interview ?? []);
  const named = [...ofRules, ...Object.values(OWN_ADVICE)].flatMap(({ lesson = [], katas = [] }) =>
    [lesson, katas].flat(),
  );
  expect(named.filter((name) => !known.has(name))).toEqual([]);
});
