import { expect, test } from "vitest";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { claims } from "../../../graders/katas/verify/checks/claims.ts";
import { stockMistakesCaught } from "../../../graders/katas/verify/checks/stock-mistakes-caught.ts";
import type { Evidence, Trial } from "../../../graders/katas/verify/evidence.ts";
import { separateRemarks } from "../../../graders/katas/verify/remarks.ts";
import { tryStockMistakes } from "../../../graders/katas/verify/stock/try-stock-mistakes.ts";
import type { Verification } from "../../../graders/katas/verify/verify-kata.ts";
import type { DeclaredProperty } from "../../../graders/model/outcome.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

const NO_CLAIM = { message: "no test description: starts-at-zero" };
const survivor = (about: string) => ({ check: "stock-mistakes", about });

/** A full verification is slow, so the pack has all its flaws at once. */
async function flawedPack(): Promise<PackFolder> {
  const place = await PackFolder.untimed("acme");
  const spec = `spec/${EXAMPLE}/high-water-mark.spec.ts`;
  place.edit(spec, 'claim: "a new mark stands at 0", ', "");
  place.edit(spec, "length: 400", "length: 4");
  // Adds an options parameter, so that the stock mistake late-alias applies. It survives, as the spec passes none.
  place.edit(
    `solutions/${EXAMPLE}/solution.ts`,
    "  advance(",
    "  constructor(_options?: object) {}\n\n  advance(",
  );
  return place;
}

test("in format 1, a missing claim and a surviving stock mistake are only remarks, and late-alias is not even that", async () => {
  const place = await flawedPack();
  place.flatten();
  const { code, stdout } = await place.kata([
    "--pack",
    "../acme",
    "author",
    "verify",
    "acme",
    "--json",
  ]);
  const [result] = (JSON.parse(stdout) as { results: Verification[] }).results;
  expect(result).toMatchObject({ findings: [], remarks: [NO_CLAIM, survivor("tires")] });
  expect(result?.stock).toContainEqual({ id: "late-alias", fate: "survived", isAllowed: true });
  expect(code).toBe(0);
});

test("in format 2 they are findings, late-alias too if a rule forbids it", async () => {
  const place = await flawedPack();
  place.edit(`katas/${EXAMPLE}/README.md`, "is 0.", "is 0 ([S2](../../RULES.md)).");
  const kata = loadKata({ root: place.pack }, "high-water-mark");
  const { signal } = new AbortController();
  const job: Trial["job"] = (work) => work();
  const trial = { kata, signal, job, onStep: () => {} } as unknown as Trial;
  const stock = await tryStockMistakes(trial, []);
  expect(stock).toContainEqual({
    id: "ages",
    fate: "does-not-apply",
    why: "the reference reads no clock",
  });
  const declared = [
    { id: "starts-at-zero" },
    { id: "other", claim: "it holds" },
  ] as DeclaredProperty[];
  const evidence = { kata: trial.kata, stock, declared } as unknown as Evidence;
  const found = [claims, stockMistakesCaught].flatMap((check) => check.find(evidence));
  expect(separateRemarks(kata, found, declared)).toMatchObject({
    findings: [NO_CLAIM, survivor("tires"), survivor("late-alias")],
    remarks: [],
  });
});
