import type { EvidenceCheck } from "../evidence.ts";
import { holdsAll } from "../run-subjects.ts";
import { describeFailure } from "./correct-pass.ts";

/** The reference passes every counterexample that a grade shows for a wrong answer. */
export const counterexamples: EvidenceCheck = {
  id: "counterexamples",
  find({ replays }) {
    return replays
      .filter(({ run }) => !holdsAll(run))
      .map(({ wrong, property, run }) => {
        const [record] = run?.records ?? [];
        const how = record === undefined ? `${property} does not finish` : describeFailure(record);
        return {
          check: "counterexamples",
          ...wrong.place,
          message: `the reference fails the shrunk counterexample of ${wrong.name}: ${how}`,
          fix: "If the task forbids this input, rule it out with fc.pre in the model or a referee. If not, fix the reference or the spec.",
          about: wrong.name,
          ...((record === undefined || record.outcome === "too-slow") && { timing: "clear" }),
        };
      });
  },
};
