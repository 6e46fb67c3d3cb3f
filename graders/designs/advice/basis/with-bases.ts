import type { Calculation } from "../../calculate/calculation.ts";
import type { Challenge } from "../../problem/challenge.ts";
import { challengesOf } from "../../problem/default-challenges.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { ChallengeVerdict } from "../../judge/challenges/challenge-verdict.ts";
import { challengeRunsOf } from "../../judge/challenges/scenario-checks.ts";
import type { DesignVerdict } from "../../judge/verdict/design-verdict.ts";
import { assumedLogic } from "./assumed-logic.ts";
import { calculatedScenarios } from "./calculated-scenarios.ts";
import { followUpOf, leftToExplain } from "./left-to-explain.ts";
import type { Trials } from "./search-trials.ts";
import { untestedPart } from "./untested-part.ts";

/** Adds a `basis` to each passed challenge, which says how the pass was established. Changes no state or points. */
export function withBases(
  calculation: Calculation,
  verdict: DesignVerdict,
  trials: Trials,
): DesignVerdict {
  const definitions = challengesOf(calculation.blueprint.task);
  const challenges = verdict.challenges.map((result) => {
    const challenge = definitions.find(({ id }) => id === result.id);
    if (challenge === undefined || result.state !== "passed") return result;
    return withBasis(result, challenge, calculation, verdict, trials.get(result.id));
  });
  return { ...verdict, challenges };
}

/** Picks the basis. Assumed or untested parts take precedence, so a partly tested challenge gets no green check. */
function withBasis(
  result: ChallengeVerdict,
  challenge: Challenge,
  calculation: Calculation,
  verdict: DesignVerdict,
  trial: Diagnostic | undefined,
): ChallengeVerdict {
  const run = challengeRunsOf(calculation.blueprint).find(
    (it) => it.result.challenge === result.id,
  )?.result;
  if (run?.state === "passed") {
    const params = {
      scenarios: run.scenarios,
      interleavings: run.interleavings,
      jobsLeftOut: run.jobsLeftOut,
    };
    return { ...result, basis: "replayed", tried: [{ rule: "tried-scenarios", params }] };
  }
  const scenarios = calculatedScenarios(challenge, calculation, verdict);
  const tried = trial === undefined ? [] : [trial];
  if (scenarios.length > 0) tried.push({ rule: "tried-calculations", params: { scenarios } });
  if (assumedLogic(result).length > 0) return { ...result, basis: "assumed", tried };
  const toExplain = leftToExplain(challenge, calculation, verdict, trial);
  if (toExplain !== undefined) return { ...result, basis: "drawn", tried, toExplain };
  const reason: Diagnostic | undefined =
    tried.length === 0 ? { rule: "nothing-to-test" } : untestedPart(challenge, calculation, trial);
  if (reason !== undefined)
    return {
      ...result,
      basis: "drawn",
      tried,
      toExplain: followUpOf(calculation, challenge, reason),
    };
  if (trial === undefined) return { ...result, basis: "calculated", tried };
  return { ...result, basis: "inspected", tried };
}
