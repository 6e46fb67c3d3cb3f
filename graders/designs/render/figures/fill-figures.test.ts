import { expect, test } from "vitest";
import { scaffoldSystem } from "../../../fixtures/scaffold-system.ts";
import { unfilledFigures } from "./definition-figures.ts";

// 10M users write 5 notes of 1 KB a day: 579 a second, and 91.25 TB in five years. The peak is threefold.
const FIGURES = {
  "{{dau}}": "10 million",
  "{{writeRps}}": "579",
  "{{writeRps \\* [task peak]}}": "1,740",
  "{{limit save}}": "300 ms",
  "{{task requests.list.maxLatency}}": "200 ms",
  "{{task data.notes.hitRate as percent}}": "90%",
  "{{bytes\nNotes DB}}": "91.3 TB",
  "{{rate Search index}}": "2,080",
  "{{capacity service reads}}": "5,000",
  "{{[cost Indexer] / [machines Indexer] as dollars}}": "$250",
  // 1,740 notes a second, on three machines that take 5,000 each.
  "{{use Indexer}}": "12%",
  "Hello `{{dau}}`": "Hello `{{dau}}`",
};
const UNKNOWN = [
  "{{name}}",
  "{{use Nothing}}",
  "{{dau / 0}}",
  "{{task constructor}}",
  "{{dau + day}}",
];

const system = scaffoldSystem({ pitfalls: [...Object.keys(FIGURES), ...UNKNOWN] });

test("the texts of a definition are filled with computed figures", () => {
  expect(system.pitfalls.slice(0, -UNKNOWN.length)).toEqual(Object.values(FIGURES));
});

test("a figure that cannot be computed stays, and can be reported", () => {
  expect(unfilledFigures(system).map(({ figure }) => figure)).toEqual(UNKNOWN);
});
