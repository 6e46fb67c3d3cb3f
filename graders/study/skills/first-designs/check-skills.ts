import type { Rule } from "../../../designs/text/diagnostic.ts";
import type { Skill } from "../../../designs/task/skills.ts";
import { FLAW_SKILLS } from "./flaw-skills.ts";
import { QUESTION_SKILLS } from "./question-skills.ts";
import { skillOfCheck } from "./request-trials.ts";
import { RULE_SKILLS } from "./rule-skills.ts";

/** These pass by themselves while kata chooses the sizes, so they count only once the author's own sizes carry the peak. */
export const SIZED_CHECKS: ReadonlyMap<string, Skill> = new Map([
  ["peak", "bottlenecks"],
  ["latency", "bottlenecks"],
  ["cost", "bottlenecks"],
  ["coldCache", "caching"],
  ["hotKey", "partitioning"],
  ["shardKeys", "partitioning"],
  ["machine", "replication"],
  ["zone", "replication"],
  ["region", "replication"],
  ["regionLag", "replication"],
  ["slowProvider", "retries"],
]);

export const OTHER_CHECKS: ReadonlyMap<string, Skill> = new Map([
  ["entry", "bottlenecks"],
  ["tables", "data-modeling"],
  ["lookups", "data-modeling"],
]);

/** The skill that a check tests. A round's question about ten times the load is called `growth`. */
export function skillOfTest(system: string, check: string): Skill | undefined {
  if (check === "growth") return "bottlenecks";
  return (
    skillOfQuestion(system, check) ??
    SIZED_CHECKS.get(check) ??
    OTHER_CHECKS.get(check) ??
    skillOfCheck(check)
  );
}

/** The skill that a fault of this check shows to be lacking. */
export function skillOfFault(system: string, check: string, rule: Rule): Skill | undefined {
  if (rule === "known-flaw") return FLAW_SKILLS.get(check.replace(/^request\./, `${system}.`));
  return skillOfQuestion(system, check) ?? RULE_SKILLS.get(rule) ?? skillOfCheck(check);
}

export function skillOfQuestion(system: string, check: string): Skill | undefined {
  return QUESTION_SKILLS.get(check.replace(/^question\./, `${system}.`));
}
