import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { QUESTION_MESSAGES } from "./ask.ts";
import { RULES } from "./rule-list.ts";
import type { Rule } from "./rule.ts";

const LISTED: readonly Rule[] = RULES;
const FILES = readdirSync(new URL(".", import.meta.url), { recursive: true, encoding: "utf8" })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => file.endsWith(".ts"));
const RULE_FILES = FILES.filter((file) => file.endsWith(".rule.ts"));

test.for(RULE_FILES)("the list has the rule of %s once", async (file) => {
  const exported = Object.values(await import(new URL(file, import.meta.url).href));
  expect(LISTED.filter((rule) => exported.includes(rule))).toHaveLength(1);
});

test("each rule has its test beside it", () => {
  const tests = RULE_FILES.map((file) => file.replace(/\.ts$/, ".test.ts"));
  expect(tests.filter((file) => !FILES.includes(file))).toEqual([]);
});

test("each listed rule has a file of its own", () => {
  expect(LISTED).toHaveLength(RULE_FILES.length);
});

test("no two rules share the ID of a message or of a check", () => {
  const messages = [QUESTION_MESSAGES, ...LISTED.map((it) => it.messages)].flatMap(Object.keys);
  const checks = LISTED.flatMap((it) => Object.keys(it.checks ?? {}));
  expect(messages).toEqual([...new Set(messages)]);
  expect(checks).toEqual([...new Set(checks)]);
});

test.for(LISTED)("$title has examples", ({ messages }) => {
  const withParams = Object.entries(messages).filter(([, { word }]) => word.length > 0);
  expect(withParams.filter(([, { examples = [] }]) => examples.length === 0)).toEqual([]);
});
