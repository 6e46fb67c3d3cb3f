import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { FORMATS } from "../../../worksheets/verify-definition.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { loadSystem } from "../open/load-system.ts";
import { passingEdits } from "./passing-edits.ts";

const fileOf = (slug: string) => join(PACKAGE_ROOT, `templates/worksheets/systems/${slug}.json`);

test("an edit is listed only once the definition no longer checks it", () => {
  const system = loadSystem(PACKAGE_ROOT, "hotel-booking");
  const task = system.design!;
  const listsCall = (design: typeof task) =>
    passingEdits(fileOf("hotel-booking"), { ...system, design }, design, FORMATS).some(({ line }) =>
      task.answer.split("\n")[line - 1]?.includes("call [key=row"),
    );
  expect(listsCall(task)).toBe(false);
  expect(listsCall({ ...task, provider: { ...task.provider!, once: undefined } })).toBe(true);
});

const SHORTENER = loadSystem(PACKAGE_ROOT, "url-shortener");
const TASK = SHORTENER.design!;
const adviceFor = (system: typeof SHORTENER) =>
  passingEdits(fileOf(system.slug), system, system.design!, FORMATS);

test("a table's mutant points to its entity", () => {
  const { file, line } = adviceFor(loadSystem(PACKAGE_ROOT, "online-judge")).find(({ message }) =>
    message.includes("`standings` has no"),
  )!;
  const lines = readFileSync(file, "utf8").split("\n");
  expect(lines.slice(line - 1, line + 1).join("")).toContain('"id": "standings"');
});

test("an answer with CRLF gets advice at the right line", () => {
  const design = { ...TASK, answer: TASK.answer.replaceAll("\n", "\r\n") };
  const { line } = adviceFor({ ...SHORTENER, design }).find(({ message }) =>
    message.includes("to Redis is deleted"),
  )!;
  expect(TASK.answer.split("\n")[line - 1]).toContain("write links [ttl=1m]");
});

test("a task without tables gets no advice on them", () => {
  const advice = adviceFor({ ...SHORTENER, entities: [] });
  expect(advice.filter(({ file }) => file.endsWith(".json"))).toEqual([]);
});
