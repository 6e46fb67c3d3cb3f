import { join } from "node:path";
import { expect, test } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { runSpec } from "./run-spec.ts";

const tally = loadKata({ root: join(PACKAGE_ROOT, "graders/fixtures/root") }, "tally");

test("this Node knows the flags that save CPU time: V8 would print an unknown one", async () => {
  const subjects = [{ name: "attempt", file: tally.reference.file }];
  const run = await runSpec(tally, {
    slug: "tally",
    subjects,
    exports: [],
    seed: 1,
    savesCpu: true,
  });
  expect(run.subjects.get("attempt")?.end).toEqual({ kind: "complete" });
  expect(run.process.output).toBe("");
});
