import { readFileSync } from "node:fs";
import { brotliDecompressSync } from "node:zlib";
import { expect, test } from "vitest";
import { defaultSubject } from "../../fixtures/default-subject.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { loadSystem } from "../../designs/authoring/open/load-system.ts";
import { type Worksheet, parseWorksheet } from "../../designs/sheet/document/parse-worksheet.ts";
import { gradeWorksheet } from "../../worksheets/grade-worksheet.ts";
import {
  unsizedAnswer,
  withChanges,
  withSizes,
} from "../../designs/authoring/verify/design-file.ts";
import { format2System } from "../frozen-systems.ts";
import { FORMAT_2 } from "./format-2.ts";

interface Stored {
  name: string;
  text: string;
  grade: { points: number; checks: [id: string, gates: boolean[]][] };
  designs: Stored[];
}

/** Every design that was shipped in format 2, with the grade that it got then. */
const STORED: Record<string, Stored> = JSON.parse(
  brotliDecompressSync(
    readFileSync(`${PACKAGE_ROOT}/graders/fixtures/format-2-grades.json.br`),
  ).toString(),
);

/** These once lost points for a trivial waste, which no edition deducts any more. */
const RAISED_TO_FULL = ["distributed-cache right/read-through-proxies.md"];

/** Waste that prevents no pass once cost the whole weight of its check, and now costs a part. */
function losesPointsForWaste({ grade }: Stored): boolean {
  return grade.checks.some(
    ([id, gates]) => id === "cost" && gates.length > 0 && !gates.includes(true),
  );
}

test("the record has 30 answers, and 274 right and wrong designs", () => {
  expect(Object.keys(STORED)).toHaveLength(30);
  expect(Object.values(STORED).flatMap(({ designs }) => designs)).toHaveLength(274);
});

test.each(Object.entries(STORED))(
  "every design of %s keeps its grade",
  (slug, { text, grade, designs }) => {
    const [today, frozen] = [loadSystem(PACKAGE_ROOT, slug), format2System(slug)!];
    const gradeOf = (sheet: Worksheet) => {
      const { total, reached, variantHash, design } = gradeWorksheet(today, sheet, {
        hints: false,
        threshold: 60,
      });
      const checks = design!.checks.map(({ id, faults }) => [
        id,
        faults.map(({ isGate }) => isGate),
      ]);
      expect(design!.questions).toEqual([]);
      return {
        points: total.points,
        reached,
        variantHash,
        dollars: design!.dollarsPerMonth ?? null,
        checks,
      };
    };
    const answer = parseWorksheet(text);
    expect(gradeOf(answer)).toEqual(grade);
    for (const it of designs) {
      const changed = withChanges(unsizedAnswer(answer, frozen.design!), it.text, FORMAT_2);
      const now = gradeOf(withSizes(defaultSubject(frozen), changed));
      if (RAISED_TO_FULL.includes(`${slug} ${it.name}`)) expect(now.points).toBe(100);
      else if (losesPointsForWaste(it)) {
        expect(now.points, it.name).toBeGreaterThan(it.grade.points);
        expect([it.name, now]).toEqual([it.name, { ...it.grade, points: now.points }]);
      } else expect([it.name, now]).toEqual([it.name, it.grade]);
    }
  },
);
