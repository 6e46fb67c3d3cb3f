import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readCards } from "./read-cards.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { appendReview, readReviews } from "./review-log.ts";
import { STATE } from "../../records/workspace.ts";
import { MERGED_CARDS } from "./merged-cards.ts";

test("each merged card is gone, and the card that it was merged into exists", async () => {
  const ids = new Set((await readCards({ root: PACKAGE_ROOT })).map(({ id }) => id));
  expect([...MERGED_CARDS].filter(([gone, kept]) => ids.has(gone) || !ids.has(kept))).toEqual([]);
});

test("a review of a merged card counts for the card that was kept", () => {
  const workspace = mkdtempSync(join(tmpdir(), "kata-cards-"));
  onTestFinished(() => rmSync(workspace, { recursive: true }));
  mkdirSync(join(workspace, STATE));
  const review = { at: new Date("2026-01-05T12:00:00Z"), rating: "good", seconds: 30 } as const;
  for (const card of ["databases/sql-or-nosql", "judgment/sql-or-nosql", "caching/stampede"]) {
    appendReview(workspace, { ...review, card });
  }
  expect(readReviews(workspace)).toEqual([
    { ...review, card: "judgment/sql-or-nosql" },
    { ...review, card: "judgment/sql-or-nosql" },
    { ...review, card: "caching/stampede" },
  ]);
});
