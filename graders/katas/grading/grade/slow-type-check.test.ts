import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { runSpec } from "../run/run-spec.ts";
import type * as Typecheck from "../run/typecheck.ts";
import { gradeAttempt } from "./grade-attempt.ts";

// The type check answers only after the spec has ended, as it may on a busy machine.
vi.mock("../run/run-spec.ts", { spy: true });
vi.mock("../run/typecheck.ts", async (original) => {
  const real = await original<typeof Typecheck>();
  const typecheck: typeof real.typecheck = async (...args) => {
    const types = await real.typecheck(...args);
    await Promise.allSettled(vi.mocked(runSpec).mock.results.map(({ value }) => value));
    return types;
  };
  return { ...real, typecheck };
});

const kata = loadKata({ root: join(PACKAGE_ROOT, "graders/fixtures/root") }, "shelf");
const reference = readFileSync(kata.paths.reference, "utf8");

test.each([
  ["a type error", `${reference}\nexport const size: number = "";`, "does-not-compile"],
  ["a syntax error", `${reference}\nexport const = ;`, "does-not-compile"],
  ["a missing export", 'console.log("loaded");\nexport const other = 1;', "missing-export"],
])("the report of %s has nothing from a spec that ended first", async (_, source, reason) => {
  const file = join(mkdtempSync(join(tmpdir(), "kata-types-")), "shelf.ts");
  writeFileSync(file, source);
  expect(await gradeAttempt({ kata, file, budget: false })).toMatchObject({
    reason,
    properties: [],
    score: { points: 0, judged: 0 },
    output: "",
  });
});
