import { expect, test } from "vitest";
import { pagerFor, runPager } from "./pager.ts";

const TEXT = "line\n".repeat(24);
const terminal = (env = {}) => ({ env: { TERM: "xterm", ...env }, isTty: true, columns: 80 });

test("pages only a text that leaves no row for the shell's prompt", () => {
  expect(pagerFor(TEXT, terminal(), 24)).toBe("less");
  expect(pagerFor(TEXT, terminal(), 25)).toBeUndefined();
  expect(pagerFor("x".repeat(80 * 24), terminal(), 24)).toBe("less");
});

test.each([
  [{ PAGER: "more -d" }, "more -d"],
  [{ PAGER: "more", KATA_PAGER: "most" }, "most"],
  [{ PAGER: "more", TERM: undefined }, "more"],
  [{ PAGER: "more", KATA_PAGER: "" }, undefined],
  [{ PAGER: "cat" }, undefined],
  [{ TERM: undefined }, undefined],
  [{ TERM: "dumb", PAGER: "more" }, undefined],
])("with %o, the pager is %s", (env, command) => {
  expect(pagerFor(TEXT, terminal(env), 24)).toBe(command);
});

test("never pages into a pipe, or without a size", () => {
  expect(pagerFor(TEXT, { ...terminal(), isTty: false }, 24)).toBeUndefined();
  expect(pagerFor(TEXT, terminal(), undefined)).toBeUndefined();
  expect(pagerFor(TEXT, terminal(), 0)).toBeUndefined();
});

test("a missing or failing pager is reported, and one that quits without reading is not", async () => {
  expect(await runPager("less", TEXT, { PATH: import.meta.filename })).toBe(false);
  expect(await runPager("exit 1", TEXT, process.env)).toBe(false);
  expect(await runPager("exit 0", TEXT.repeat(10_000), process.env)).toBe(true);
});
