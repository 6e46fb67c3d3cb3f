import { readFileSync } from "node:fs";
import { valueExports } from "../../catalog/stub-exports.ts";
import type { Kata } from "../../../model/kata.ts";
import type { SpecPlan } from "../../../model/outcome.ts";
import { COMMON_SEED } from "../../grading/grade/spec-plan.ts";
import { runSpec, type SubjectRun } from "../../grading/run/run-spec.ts";

const NAME = "wrong";

/**
 * The number of calls in the shortest shrunk counterexample that a wrong answer's killers find.
 * Undefined if there is nothing to count: tables do not shrink, and a simulation makes its own
 * calls.
 */
export async function shortestKill(
  kata: Kata,
  file: string,
  killers: readonly string[],
  signal?: AbortSignal,
): Promise<number | undefined> {
  const { slug, paths } = kata;
  const exports = valueExports(readFileSync(paths.stub, "utf8"));
  const run = async (
    unaided: boolean,
    more: Partial<SpecPlan>,
  ): Promise<SubjectRun | undefined> => {
    const subjects = [{ name: NAME, file, unaided }];
    const plan = { slug, subjects, exports, seed: COMMON_SEED, ...more };
    const ran = await runSpec(kata, plan, signal === undefined ? {} : { signal });
    const isRandom = ran.declared.some(({ id, random }) => id === more.only && random);
    return isRandom ? ran.subjects.get(NAME) : undefined;
  };
  const count = async (only: string, unaided: boolean): Promise<number | undefined> => {
    const failed = (await run(unaided, { only }))?.records.find(({ id }) => id === only);
    if (failed?.path === undefined || failed.failure?.story !== undefined) return undefined;
    const replay = { seed: failed.seed, path: failed.path };
    const again = await run(unaided, { only, replay, shrinks: false, countsCalls: true });
    const isSame = again?.records.some(({ id, outcome }) => id === only && outcome !== "held");
    return isSame === true && again?.calls !== 0 ? again?.calls : undefined;
  };
  const counts: number[] = [];
  for (const killer of killers) {
    // Prefer random inputs: they shrink, and pinned examples do not.
    const calls = (await count(killer, true)) ?? (await count(killer, false));
    if (calls !== undefined) counts.push(calls);
  }
  return counts.length === 0 ? undefined : Math.min(...counts);
}
