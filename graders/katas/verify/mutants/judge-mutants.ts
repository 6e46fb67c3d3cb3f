import { readFileSync } from "node:fs";
import { lineOf, type Finding } from "../../../model/finding.ts";
import type { EquivalentMutant } from "../../../model/kata-manifest.ts";
import type { Kata } from "../../../model/kata.ts";
import type { TriedMutant, TriedMutants } from "../../../model/mutation.ts";
import { plural } from "../../../model/plural.ts";

/** The percentage of mutants that a kata's properties must catch. */
const MIN_SCORE = 95;

export interface JudgedMutant extends Omit<TriedMutant, "fate"> {
  readonly fate: TriedMutant["fate"] | "equivalent";
  /** Why an equivalent mutant behaves like the reference. */
  readonly reason?: string;
}

export interface MutantJudgement {
  readonly findings: readonly Finding[];
  readonly mutants: readonly JudgedMutant[];
  readonly killed: number;
  readonly timedOut: number;
  /** Includes the uncovered mutants. */
  readonly survived: number;
  readonly equivalent: number;
  /** The percentage of non-equivalent mutants that are caught, to one decimal place. */
  readonly score: number;
}

/** Counts the outcomes, excludes the reviewed equivalents and reports findings. */
export function judgeMutants(kata: Kata, { broken, mutants }: TriedMutants): MutantJudgement {
  const records = kata.manifest.equivalentMutants ?? [];
  const judged = mutants.map((mutant): JudgedMutant => {
    const record = records.find(({ id }) => id === mutant.id);
    if (record === undefined || !isAlive(mutant)) return mutant;
    return { ...mutant, fate: "equivalent", reason: record.reason };
  });
  const count = (...fates: JudgedMutant["fate"][]): number =>
    judged.filter(({ fate }) => fates.includes(fate)).length;
  const killed = count("killed");
  const timedOut = count("timed-out");
  const survived = count("survived", "uncovered");
  const all = killed + timedOut + survived;
  const score = all === 0 ? 100 : Math.floor((1000 * (killed + timedOut)) / all) / 10;
  const findings = [
    ...broken.map((id) => findBroken(kata, id)),
    ...(broken.length > 0 ? [] : records.flatMap((record) => findStale(kata, record, mutants))),
    ...(broken.length === 0 && score < MIN_SCORE ? [findLowScore(kata, score, survived)] : []),
  ];
  const equivalent = count("equivalent");
  return { findings, mutants: judged, killed, timedOut, survived, equivalent, score };
}

/** Whether no property catches a mutant. */
export function isAlive({ fate }: TriedMutant): boolean {
  return fate === "survived" || fate === "uncovered";
}

function findBroken({ reference }: Kata, id: string): Finding {
  return {
    check: "reference-passes",
    file: reference.file,
    line: 1,
    message: `the reference breaks ${id}, so no mutant can be judged`,
    fix: "Fix the code or the spec first: kata author verify shows the counterexample.",
  };
}

function findStale(
  { paths: { manifest: file } }: Kata,
  { id, change }: EquivalentMutant,
  mutants: readonly TriedMutant[],
): Finding[] {
  const mutant = mutants.find((tried) => tried.id === id);
  if (mutant !== undefined && isAlive(mutant)) return [];
  const line = lineOf(readFileSync(file, "utf8"), `"${id}"`);
  const fact =
    mutant === undefined
      ? "no longer matches a mutant of the reference"
      : `is noticed by ${mutant.by}, so it is not equivalent`;
  return [
    {
      check: "mutants",
      file,
      line,
      message: `the equivalent mutant ${id} (${change}) ${fact}`,
      fix: "Remove the record; if the mutant is still there under a new id, review it again.",
    },
  ];
}

function findLowScore({ paths: { spec: file } }: Kata, score: number, survived: number): Finding {
  return {
    check: "mutation-score",
    file,
    line: 1,
    message: `${score} % of the mutants are noticed, at least ${MIN_SCORE} % must be; ${survived} ${plural(survived, "survives", "survive")}`,
    fix: "Sharpen a property for each survivor, or record it: kata author verify <slug> --equivalent <id> --reason <why>",
  };
}
