import { findSystems } from "../../../graders/designs/problem/find-systems.ts";
import { CHECK_GUIDES } from "../../../graders/designs/rules/look-up.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { skillOfTest } from "../../../graders/study/skills/first-designs/check-skills.ts";
import {
  BUILT_SKILLS_FILE,
  type BuiltSkills,
} from "../../../graders/study/skills/sources/built-skills.ts";
import { describeLevel } from "../../../graders/study/skills/sources/describe-level.ts";
import { readStages } from "../../../graders/study/walk-throughs/read-stages.ts";
import type { BuildStep } from "./step.mjs";

/** Build step: saves the skill of each check and of each stage, for `kata status`. */
export async function run(step: BuildStep): Promise<void> {
  step.reads("templates/worksheets");
  const checks = ["growth", ...CHECK_GUIDES.keys()].map((id) => [id, skillOfTest(id)]);
  const stages = [];
  for (const system of findSystems(PACKAGE_ROOT).keys()) {
    for (const { id = "" } of readStages(PACKAGE_ROOT, system))
      stages.push([`${system} ${id}`, await describeLevel(PACKAGE_ROOT, system, id)]);
  }
  const skills: BuiltSkills = {
    checks: Object.fromEntries(checks),
    stages: Object.fromEntries(stages),
  };
  step.write(BUILT_SKILLS_FILE, JSON.stringify(skills));
}
