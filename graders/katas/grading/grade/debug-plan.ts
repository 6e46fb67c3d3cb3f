import type { Kata } from "../../../model/kata.ts";
import { canonicalPath } from "../../../files/canonical-path.ts";
import type { Failure, SpecPlan } from "../../../model/outcome.ts";
import { decodeReplayToken } from "./replay-token.ts";

/** The plan that runs the input of one failure exactly once, without a deadline. */
export function debugPlan(
  { manifest }: Kata,
  file: string,
  token: string,
  failure: Failure | undefined,
): SpecPlan {
  const { kata, property, seed, path, pins } = decodeReplayToken(token);
  return {
    slug: kata,
    subjects: [{ name: "attempt", file: canonicalPath(file), unaided: !pins, briefly: true }],
    exports: [],
    seed,
    judgeVersion: manifest.judgeVersion,
    only: property,
    replay: { seed, path },
    debug: { scenario: failure?.scenario },
  };
}
