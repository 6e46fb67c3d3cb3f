import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import type { SpecPlan } from "../../../model/outcome.ts";
import type { SpecEnd } from "./contain-spec.ts";
import { runSpec } from "./run-spec.ts";

const contained = vi.hoisted((): { end?: SpecEnd } => ({}));
vi.mock("./contain-spec.ts", () => ({ containSpec: async () => contained.end }));

const tally = loadKata({ root: join(PACKAGE_ROOT, "graders/fixtures/root") }, "tally");
const plan: SpecPlan = { slug: "tally", seed: 1, subjects: [], exports: [] };
const ended = {
  code: null,
  signal: null,
  output: "",
  tests: [],
  problem: "its process ended early",
};

test("a spec whose import hangs is reported as such, not with the runner's error", async () => {
  contained.end = { ...ended, reason: "timed-out" };
  await expect(runSpec(tally, plan)).rejects.toThrow(
    "its spec does not load within 60 s. What does it do when it is imported?",
  );
  contained.end = { ...ended, reason: "exited" };
  await expect(runSpec(tally, plan)).rejects.toThrow(
    "its spec cannot be loaded: its process ended early",
  );
});
