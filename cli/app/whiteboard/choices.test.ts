// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { askingSystem } from "../../../graders/fixtures/design-sheet.ts";
import { click, pageOf, renderPage } from "./fixtures/render-board.tsx";

test("a question with one answer has radio buttons, even if the file ticks two answers", () => {
  const text = renderPage(
    pageOf(askingSystem("ticket-booking"), "candidate", (sheet) =>
      sheet.replace(/- \[ \] a\.(.*\n)- \[ \] b\./, "- [x] a.$1- [x] b."),
    ),
  );
  click("Show the whole worksheet");
  const answers = [...document.querySelectorAll<HTMLInputElement>(".ticks input")];
  expect(new Set(answers.map(({ type }) => type))).toEqual(new Set(["radio"]));
  click(answers[1]!);
  expect(text().match(/^- \[x\] ./gm)).toEqual(["- [x] b"]);
  click(answers[0]!, answers.at(-1)!);
  expect(answers.filter(({ checked }) => checked)).toEqual([answers[0], answers.at(-1)]);
});
