import { expect, test } from "vitest";
import { GradeReport } from "../../../graders/model/grade-report.ts";
import { EXAMPLE, PackFolder, SOUND } from "./pack-folder.ts";
import { runCli } from "./run-cli.ts";

const BENCH = `import { defineBench } from "kata/harness";

const budget = { rule: 1, what: "a row", elements: 1_000, maxBytes: 200 };
const never = () => new Promise(() => {});

export const bench = defineBench("high-water-mark", {
  memory: [
    { ...budget, id: "stuck", fill: never },
    { ...budget, id: "stuck-again", fill: never },
    { ...budget, id: "rejects", fill: () => Promise.reject(new Error("no rows")) },
    { ...budget, id: "settles", fill: async () => new Float64Array(10_000) },
  ],
});
`;

test("a bench needs no workloads, and a fill that never settles fails only its own budget", async () => {
  const place = await PackFolder.create("acme");
  place.write("mine.ts", SOUND);
  place.write(`spec/${EXAMPLE}/high-water-mark.bench.ts`, BENCH);
  const args = ["--pack", ".", "grade", "acme/high-water-mark", "--file", "mine.ts", "--json"];
  const { budgets } = GradeReport.parse(JSON.parse((await runCli(place.pack, args)).stdout));
  expect(budgets.map((budget) => JSON.stringify(budget))).toEqual([
    expect.stringContaining("never settles"),
    expect.stringContaining("never settles"),
    expect.stringContaining("no rows"),
    expect.stringContaining('"outcome":"within"'),
  ]);
});
