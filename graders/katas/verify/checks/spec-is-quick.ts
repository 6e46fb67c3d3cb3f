import type { Finding } from "../../../model/finding.ts";
import { correctSubjects, type EvidenceCheck } from "../evidence.ts";
import { fastestMs } from "./spec-duration.ts";

const MAX_IMPORT_MS = 100;
const MAX_SPEC_MS = 4_000;
const MAX_SIMULATION_MS = 8_000;

/** Candidates wait for the spec on every save, so it must load and run quickly. */
export const specIsQuick: EvidenceCheck = {
  id: "spec-is-quick",
  find({ kata, first, second, seeds, importMs }) {
    const { spec: file } = kata.paths;
    const findings: Finding[] = [];
    const add = (message: string, fix: string): void => {
      findings.push({ check: "spec-is-quick", file, line: 1, message, fix, timing: "clear" });
    };
    if (importMs > MAX_IMPORT_MS) {
      const fix = "Build large inputs inside the properties, and import less.";
      add(
        `importing the spec takes ${Math.round(importMs)} ms of CPU time, at most ${MAX_IMPORT_MS}`,
        fix,
      );
    }
    const [reference] = correctSubjects(kata);
    const runs = [first, second].map((round) => round.get(reference?.name ?? ""));
    const seeded = seeds.filter(({ subject }) => subject.kind === "reference");
    const specMs = fastestMs([...runs, ...seeded.map(({ run }) => run)]);
    const maxMs = ["simulation", "system"].includes(kata.manifest.kind)
      ? MAX_SIMULATION_MS
      : MAX_SPEC_MS;
    if (specMs > maxMs && specMs !== Infinity) {
      const seconds = (specMs / 1000).toFixed(1);
      const fix = "Give the properties fewer or smaller runs.";
      add(`the spec takes ${seconds} s on the reference, at most ${maxMs / 1000} s`, fix);
    }
    return findings;
  },
};
