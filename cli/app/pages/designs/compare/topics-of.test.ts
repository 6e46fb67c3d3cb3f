import { expect, test } from "vitest";
import { renderMarkdown } from "../../../../../graders/worksheets/render-markdown.ts";
import {
  createVariant,
  compareDesigns,
  parseWorksheet,
} from "../../../../../graders/designs/index.ts";
import { scaffoldSystem } from "../../../../../graders/fixtures/scaffold-system.ts";
import { compareWithOurs } from "./compare-with-ours.ts";
import type { Standing } from "./topic.ts";
import { topicsOf } from "./topics-of.ts";
import { sheetSubject } from "../../../../../graders/worksheets/index.ts";

const NOTES = scaffoldSystem();
const [BLANK = "", ANSWER = ""] = (["candidate", "answers"] as const).map((audience) =>
  renderMarkdown({
    variant: createVariant(NOTES),
    audience,
    prefix: "decimal",
    hints: false,
    katas: [],
  }),
);

function titles(text: string, standing: Standing): string[] {
  const compared = compareWithOurs(NOTES, text);
  if (typeof compared === "string") throw new Error(compared);
  return topicsOf(compared.comparison).flatMap((it) => (it.standing === standing ? it.title : []));
}

test("a sheet with nothing to compare says why", () => {
  expect(compareWithOurs(NOTES, BLANK)).toBe("blank");
  expect(compareWithOurs(NOTES, "Shopping list")).toBe("unusable");
});

test("our answer sheet is alike in everything", () => {
  const others = ["weaker", "stronger", "different", "open"] as const;
  expect(others.flatMap((it) => titles(ANSWER, it))).toEqual([]);
  expect(titles(ANSWER, "same")).toContain("Monthly cost");
});

test("a design that saves money by losing data is not called better", () => {
  const text = ANSWER.replace(/^\| Notes DB .*/m, "| Notes DB | sql | | 2 | 1 | userID |");
  expect(titles(text, "weaker")[0]).toBe("A machine dies");
  expect(titles(text, "different")).toContain("Monthly cost");
  expect(titles(text, "stronger")).toEqual([]);
});

test("a half-drawn design leaves the rest open", () => {
  const text = ANSWER.replace(/sequenceDiagram\s+Client->>Load balancer: list[^`]*/, "");
  expect(titles(text, "open")).toEqual(
    expect.arrayContaining(["List notes", "Monthly cost", "Peak"]),
  );
  expect(titles(text, "weaker")).toEqual([]);
});

test("what the other design has not finished is not called alike or worse", () => {
  const half = ANSWER.replace(/sequenceDiagram\s+Client->>Load balancer: list[^`]*/, "");
  const [yours, theirs] = [parseWorksheet(ANSWER), parseWorksheet(half)];
  const open = topicsOf(compareDesigns(sheetSubject(NOTES, yours)!, [yours, theirs]))
    .filter(({ standing }) => standing === "open")
    .map(({ title }) => title);
  expect(open).toEqual(expect.arrayContaining(["List notes", "Monthly cost", "Peak"]));
});
