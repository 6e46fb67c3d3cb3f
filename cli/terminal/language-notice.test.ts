import { expect, test } from "vitest";
import { languageNotice } from "./language-notice.ts";

test.each([
  [{}],
  [{ KATA_LANG: "" }],
  [{ KATA_LANG: "en" }],
  [{ KATA_LANG: "en-US" }],
  [{ KATA_LANG: "en_GB.UTF-8" }],
  [{ KATA_MESSAGES: "" }],
])("%j is English: no notice", (env) => {
  expect(languageNotice(env, ["list"])).toBeUndefined();
});

test.each([
  [{ KATA_LANG: "de" }],
  [{ KATA_LANG: "enm" }],
  [{ KATA_MESSAGES: "mine.json" }],
  [{ KATA_LANG: "en", KATA_MESSAGES: "mine.json" }],
])("%j is unsupported: a one-line notice, except with --json", (env) => {
  expect(languageNotice(env, ["list"])).toMatch(/^kata speaks English only: .+\.$/);
  expect(languageNotice(env, ["list", "--json"])).toBeUndefined();
});
