import type { ChallengeVerdict } from "../challenges/challenge-verdict.ts";

/** The user's logic that a pass rests on, as clauses that follow "Passed if". Settings, such as replicas, are no logic. */
export function assumedLogic({ assumed = [] }: Pick<ChallengeVerdict, "assumed">): string[] {
  const clauses = new Set<string>();
  for (const { rule, params } of assumed) {
    if (rule === "assumed-logic") clauses.add(params.that);
    if (rule === "assumed-safe" && params.attribute === "state")
      clauses.add("a status marks each row as pending until its work is done");
  }
  return [...clauses];
}
