import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { systemTitles } from "./system-titles.ts";

test("only a system that exists has a title", async () => {
  expect(await systemTitles(PACKAGE_ROOT, ["url-shortener", "nothing", "constructor"])).toEqual({
    "url-shortener": "URL shortener",
  });
});
