import { expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../fixtures/round-sheets.ts";
import { newSession } from "../../fixtures/typed-session.ts";
import { ownDesign } from "./own-design.ts";
import { viewSheet } from "./sheet-view.ts";

test("the interviewer calculates with the candidate's own assumptions, as the grade does", () => {
  const sheet = shortenerSheet().replace("| 100M/month |", "| 200M/month |");
  const { loads, report } = ownDesign(newSession({}, SHORTENER), viewSheet(sheet))!;
  const [, load] = [...loads.peak].find(([{ name }]) => name === "Web")!;
  const graded = report.design!.boxes.find(({ name }) => name === "Web")!.requestsPerSecond!;
  expect(graded).toBeGreaterThan(20_000);
  expect(load.reads + load.writes).toBeCloseTo(graded);
});
