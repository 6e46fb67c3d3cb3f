import type { Baseline, MutantFate, MutationRecord } from "../../../model/mutation.ts";
import type { DeclaredProperty, SpecRecord } from "../../../model/outcome.ts";
import { LIMITS } from "../../grading/run/limits.ts";

/** Collects the workers' reports on mutants, and tracks which one is running. */
export class MutantLog {
  declared: readonly DeclaredProperty[] = [];
  baseline: Baseline | undefined;
  /** By the mutant's number. */
  readonly fates = new Map<string, MutantFate>();
  /** Why no mutant can be run. */
  broken: string | undefined;
  isDone = false;
  trying: { readonly mutant?: string | undefined; readonly by: string } | undefined;
  /** How long the worker may stay silent now. */
  timeoutMs: number = LIMITS.loadMs;

  add(record: MutationRecord | SpecRecord): void {
    this.timeoutMs = LIMITS.loadMs;
    switch (record.t) {
      case "declared":
        this.declared = record.properties;
        break;
      case "baseline":
        this.baseline = record.baseline;
        this.trying = undefined;
        break;
      case "trying":
        this.trying = record;
        this.timeoutMs = record.limitMs + LIMITS.graceMs;
        break;
      case "mutant":
        this.fates.set(record.mutant, record);
        this.trying = undefined;
        break;
      case "mutants-end":
        this.isDone = true;
        break;
      case "spec-broken":
        this.broken = `its spec fails: ${record.message}`;
        break;
      case "load-failed":
        if (this.trying === undefined)
          this.broken = `its reference does not load: ${record.message}`;
        break;
      default:
        break;
    }
  }

  /** Records that the worker died or was stopped while running this mutant. */
  blame(mutant: string, by: string): void {
    this.fates.set(mutant, { t: "mutant", mutant, fate: "timed-out", by });
    this.trying = undefined;
  }
}
