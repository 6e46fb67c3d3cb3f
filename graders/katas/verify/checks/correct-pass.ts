import type { Finding } from "../../../model/finding.ts";
import type { PropertyRecord } from "../../../model/outcome.ts";
import type { Subject } from "../../../model/subject.ts";
import { COMMON_SEED } from "../../grading/grade/spec-plan.ts";
import type { SubjectRun } from "../../grading/run/run-spec.ts";
import { correctSubjects, costlyBases, type EvidenceCheck } from "../evidence.ts";
import { closerLookOf } from "../run-specs.ts";

/** The reference and every alternative pass every property with every seed. */
export const correctPass: EvidenceCheck = {
  id: "correct-pass",
  find({ kata, first, seeds }) {
    return [
      ...[...correctSubjects(kata), ...costlyBases(kata)].flatMap((subject) =>
        findingsFor(subject, COMMON_SEED, first.get(subject.name)),
      ),
      ...correctSubjects(kata).flatMap((subject) => {
        const closerLook = first.get(closerLookOf(subject.name));
        return closerLook === undefined ? [] : findingsFor(subject, COMMON_SEED, closerLook);
      }),
      ...seeds.flatMap(({ subject, seed, run }) => findingsFor(subject, seed, run)),
    ];
  },
};

function findingsFor(subject: Subject, seed: number, run: SubjectRun | undefined): Finding[] {
  const { name, file, kind } = subject;
  const check = kind === "reference" ? "reference-passes" : "alternatives-pass";
  const fix = "One of the two is wrong: read the counterexample, then fix the code or the spec.";
  const finding = (message: string): Finding => {
    return { check, file, line: 1, message, fix, about: name };
  };
  if (run === undefined) return [finding(`${name} did not run`)];
  if (run.end.kind !== "complete") {
    const ended = finding(`${name}: ${describeEnd(run)}`);
    return [run.end.kind === "stopped" ? { ...ended, timing: "clear" } : ended];
  }
  return run.records
    .filter(({ outcome }) => outcome !== "held")
    .map((record) => ({
      ...finding(`${name} at seed ${seed}: ${describeFailure(record)}`),
      ...(record.outcome === "too-slow" && { timing: "clear" }),
    }));
}

function describeEnd({ end }: SubjectRun): string {
  if (end.kind === "load-failed") return `does not load (${end.message})`;
  if (end.kind === "stopped") return `hangs or dies in ${end.property ?? end.during}`;
  return "did not run";
}

export function describeFailure({ id, outcome, failure }: PropertyRecord): string {
  if (failure === undefined) return `${id} is ${outcome}`;
  const { what, expected, actual, input } = failure;
  const facts = [
    what,
    expected && `expected ${expected}`,
    actual && `got ${actual}`,
    input && `input ${input}`,
  ];
  return `${id} is ${outcome}: ${facts.filter(Boolean).join("; ").slice(0, 600)}`;
}
