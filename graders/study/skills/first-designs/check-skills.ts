import { CHECK_GUIDES, skillOfRule } from "../../../designs/rules/look-up.ts";
import type { Skill } from "../../../designs/task/skills.ts";
import type { RuleId } from "../../../designs/text/diagnostic.ts";
import { FLAW_SKILLS } from "./flaw-skills.ts";
import { QUESTION_SKILLS } from "./question-skills.ts";
import { skillOfCheck } from "./request-trials.ts";

/** The skill that a check tests. A round's question about ten times the load is called `growth`. */
export function skillOfTest(system: string, check: string): Skill | undefined {
  if (check === "growth") return "bottlenecks";
  return skillOfQuestion(system, check) ?? CHECK_GUIDES.get(check)?.evidence?.skill;
}

/** The skill that a fault of this check shows to be lacking. */
export function skillOfFault(system: string, check: string, rule: RuleId): Skill | undefined {
  if (rule === "known-flaw") return FLAW_SKILLS.get(check.replace(/^request\./, `${system}.`));
  return skillOfQuestion(system, check) ?? skillOfRule(rule) ?? skillOfCheck(check);
}

export function skillOfQuestion(system: string, check: string): Skill | undefined {
  return QUESTION_SKILLS.get(check.replace(/^question\./, `${system}.`));
}
