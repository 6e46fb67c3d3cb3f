import { expect, test } from "vitest";
import { junitXml } from "../../terminal/commands/author/verify/junit.ts";
import { repeatUnmeasured } from "./repeat-unmeasured.ts";
import type { Result } from "./verify-fresh.ts";

test("only unmeasured katas are repeated, and one that stays unmeasured fails", () => {
  const finding = { check: "reference-passes", file: "", line: 1, message: "", fix: "" };
  const suite = { findings: [], notMeasured: [], waived: [], seconds: 1 };
  const junit = junitXml(
    [
      { ...suite, kata: "sound" },
      { ...suite, kata: "waived", waived: [{ finding, reason: "" }] },
      { ...suite, kata: "noisy", notMeasured: [finding] },
      { ...suite, kata: "hangs", notMeasured: [finding] },
    ],
    "",
  );
  const repeated: string[] = [];
  const verifyAlone = (slug: string): Result => {
    repeated.push(slug);
    return slug === "hangs" ? "not measured" : "passed";
  };
  const failed = repeatUnmeasured(["sound", "waived", "noisy", "hangs"], junit, verifyAlone);
  expect(failed).toEqual(["hangs: not measured twice"]);
  expect(repeated).toEqual(["noisy", "hangs", "hangs"]);
});
