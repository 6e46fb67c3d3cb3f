import type { PropertyRecord } from "../../../model/outcome.ts";
import type { SubjectRun } from "../../grading/run/run-spec.ts";
import { allSubjects, type EvidenceCheck } from "../evidence.ts";
import { blameUnfinishedCase } from "../noise.ts";

/** Two runs with the same seed agree on every outcome and counterexample. */
export const deterministic: EvidenceCheck = {
  id: "deterministic",
  find({ kata, first, second }) {
    return allSubjects(kata).flatMap(({ name, file }) => {
      const [one, two] = [recordsOf(first.get(name)), recordsOf(second.get(name))];
      // A run that timed out never reached the remaining properties.
      const wasStopped = second.get(name)?.end.kind === "stopped";
      return [...one]
        .filter(([id, record]) => !(wasStopped && !two.has(id)) && !agree(record, two.get(id)))
        .map(([id, record]) =>
          blameUnfinishedCase(
            {
              check: "deterministic",
              file,
              line: 1,
              message: `${name} gets two different answers from ${id} at one seed`,
              fix: "Remove what the spec reads besides its seed: module state, clocks, iteration order.",
              about: name,
            },
            [record, two.get(id)],
          ),
        );
    });
  },
};

function recordsOf(run: SubjectRun | undefined): ReadonlyMap<string, PropertyRecord> {
  return new Map((run?.records ?? []).map((record) => [record.id, record]));
}

/** Compares only what is independent of the machine's speed. */
function agree(one: PropertyRecord, two: PropertyRecord | undefined): boolean {
  // A property that was too slow is not rerun.
  if (two === undefined) return one.outcome === "too-slow";
  // A slow run must have stopped before the point where the other failed.
  if (one.outcome === "too-slow") return !isBroken(two) || two.runs > one.runs;
  if (two.outcome === "too-slow") return agree(two, one);
  if (one.outcome !== two.outcome || one.runs !== two.runs) return false;
  // If shrinking ran out of time, the counterexamples may differ.
  if (one.cutShort === true || two.cutShort === true) return true;
  return failureKey(one) === failureKey(two);
}

function isBroken({ outcome }: PropertyRecord): boolean {
  return outcome === "violated" || outcome === "errored";
}

function failureKey({ path, failure }: PropertyRecord): string {
  return JSON.stringify([
    path,
    failure === undefined ? undefined : { ...failure, stack: undefined },
  ]);
}
