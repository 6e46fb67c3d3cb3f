import { expect, test } from "vitest";
import { testWorkspace } from "../../../dev/e2e/test-workspace.ts";
import { isBlankSheet } from "./is-blank-sheet.ts";

test("a blank sheet of an earlier edition is blank, until the user writes on it", async () => {
  const { designs } = testWorkspace();
  const { markdown } = await designs.open({ system: "url-shortener", audience: "candidate" });
  const earlier = markdown.replace(/^edition: \d+$/m, "edition: 2");
  expect(earlier).not.toBe(markdown);
  expect(isBlankSheet(earlier, markdown)).toBe(true);
  expect(isBlankSheet(`${earlier}Use a cache.\n`, markdown)).toBe(false);
});
