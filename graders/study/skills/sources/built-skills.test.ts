import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { readStages } from "../../walk-throughs/read-stages.ts";
import { skillOfTest } from "../first-designs/check-skills.ts";
import { readBuiltSkills } from "./built-skills.ts";
import { describeLevel } from "./describe-level.ts";

test("the build saves the skills that the grader would name", async () => {
  const { checks, stages } = readBuiltSkills()!;
  expect(checks["growth"]).toBe("bottlenecks");
  expect(checks["machine"]).toBe(skillOfTest("machine")!);
  for (const { id } of readStages(PACKAGE_ROOT, "uber"))
    expect(stages[`uber ${id}`]).toEqual(await describeLevel(PACKAGE_ROOT, "uber", id!));
  expect(stages["url-shortener the-sale-is-over"]?.skill).toBe("caching");
});
