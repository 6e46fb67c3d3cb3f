import { systemsInUse } from "../../../designs/problem/find-systems.ts";
import type { Context } from "../../../model/context.ts";
import { instantOf } from "../../../model/instant.ts";
import { readWalkThroughLog } from "../../walk-throughs/walk-through-log.ts";
import type { Evidence } from "../evidence.ts";
import { readBuiltSkills } from "./built-skills.ts";

/** The levels that the user solved. Only a level's first solution counts, because it reveals our fix. */
export async function readLevelEvidence(ctx: Context, workspace: string): Promise<Evidence[]> {
  const solutions = readWalkThroughLog(ctx, workspace).filter((it) => it.kind === "solved");
  if (solutions.length === 0) return [];
  const [built, systems] = [readBuiltSkills(), systemsInUse(workspace)];
  const evidence: Evidence[] = [];
  const solvedLevels = new Set<string>();
  for (const solution of solutions) {
    const { system, stage, wasHelped } = solution;
    const at = instantOf(solution.at);
    const isRepeat = solvedLevels.has(`${system} ${stage}`);
    solvedLevels.add(`${system} ${stage}`);
    if (isRepeat || at === undefined) continue;
    const level =
      built !== undefined && systems.get(system)?.origin === "built-in"
        ? built.stages[`${system} ${stage}`]
        : await (await import("./describe-level.ts")).describeLevel(workspace, system, stage);
    if (level === undefined) continue;
    const origin = { kind: "level", system, stage } as const;
    const solved = { ...level, origin, at, score: 1 };
    evidence.push(
      wasHelped ? { ...solved, discounts: ["hint"], withHelp: true } : { ...solved, discounts: [] },
    );
  }
  return evidence;
}
