import { expect, test } from "vitest";
import {
  gradeWorksheet,
  renderMarkdown,
  replayWorksheet,
} from "../../../graders/worksheets/index.ts";
import { createVariant, loadSystem, parseWorksheet } from "../../../graders/designs/index.ts";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { worksheetText } from "./worksheet-text.ts";

test("a report shows a race's replay between the finding and its hint, within 80 columns", () => {
  const system = loadSystem(PACKAGE_ROOT, "uber");
  const answers = renderMarkdown({
    variant: createVariant(system),
    audience: "answers",
    prefix: "decimal",
    hints: false,
    katas: [],
  });
  const sheet = parseWorksheet(answers.replace("assignments [guard=state", "assignments [guard=check"));
  const report = gradeWorksheet(system, sheet, { threshold: 60 });
  const replays = replayWorksheet(system, sheet, report);
  expect(replays).toMatchObject([{ check: "race", finding: { rule: "lost-update" } }]);

  const text = worksheetText(report, "sheet.md", { columns: 80, color: false }, { replays });
  expect(text).toMatch(/Two requests race[^]*an example that kata did not execute[^]*\| taken by A\n[^]*\| taken by B\n[^]*Lesson:/);
  const rows = text.split("\n").filter((line) => line.includes(" | "));
  expect(Math.max(...rows.map(({ length }) => length))).toBeLessThanOrEqual(80);
});
