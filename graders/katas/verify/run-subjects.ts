import { readFileSync } from "node:fs";
import { valueExports } from "../catalog/stub-exports.ts";
import type { Kata } from "../../model/kata.ts";
import type { DeclaredProperty, PlannedSubject, SpecPlan } from "../../model/outcome.ts";
import { runSpec, type SpecRun, type SubjectRun } from "../grading/run/run-spec.ts";

export interface SubjectsRun {
  readonly declared: readonly DeclaredProperty[];
  readonly importMs: number;
  readonly subjects: ReadonlyMap<string, SubjectRun>;
}

interface RunSubjectsOptions extends Pick<SpecPlan, "announces" | "savesCpu"> {
  readonly signal?: AbortSignal;
  readonly onSubject?: (name: string) => void;
  /** If the subject with this name fails, the remaining ones are skipped. */
  readonly mustHold?: string;
}

/**
 * Runs the spec on many of a kata's own subjects in one worker. If one hangs, the worker is stopped
 * and the rest continue in a new one.
 */
export async function runSubjects(
  kata: Kata,
  subjects: readonly PlannedSubject[],
  seed: number,
  { signal, onSubject, mustHold = "", ...options }: RunSubjectsOptions = {},
): Promise<SubjectsRun> {
  const results = new Map<string, SubjectRun>();
  const exports = valueExports(readFileSync(kata.paths.stub, "utf8"));
  let declared: readonly DeclaredProperty[] = [];
  let importMs = Infinity;
  let waiting = [...subjects];
  while (waiting.length > 0 && signal?.aborted !== true) {
    const plan = { slug: kata.slug, subjects: waiting, exports, seed, ...options };
    const stop = new AbortController();
    let hasFailed = false;
    let current = "";
    const run: SpecRun = await runSpec(kata, plan, {
      signal: signal === undefined ? stop.signal : AbortSignal.any([signal, stop.signal]),
      onProgress: (progress) => {
        if (progress.kind === "outcome") {
          hasFailed ||= current === mustHold && progress.record.outcome !== "held";
        } else if (progress.subject !== current) {
          if (hasFailed) return stop.abort();
          current = progress.subject;
          onSubject?.(current);
        }
      },
    });
    ({ declared } = run);
    importMs = Math.min(importMs, run.importMs);
    for (const [name, subject] of run.subjects) {
      if (subject.end.kind !== "not-reached") results.set(name, subject);
    }
    const required = results.get(mustHold);
    if (required !== undefined && !holdsAll(required)) {
      return { declared, importMs, subjects: new Map([[mustHold, required]]) };
    }
    const left = waiting.filter(({ name }) => !results.has(name));
    // A worker that died before reaching any subject would die again, so do not retry.
    if (left.length === waiting.length) break;
    waiting = left;
  }
  return { declared, importMs, subjects: results };
}

export function holdsAll(run: SubjectRun | undefined): boolean {
  return run?.end.kind === "complete" && run.records.every(({ outcome }) => outcome === "held");
}
