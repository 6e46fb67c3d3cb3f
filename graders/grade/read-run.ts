import type { StoppedAt } from "../judge/judge-properties.ts";
import type { Judgement, Stop } from "../judge/verdict.ts";
import type { ForbiddenUse } from "../model/forbidden-use.ts";
import { KataError } from "../model/kata-error.ts";
import type { SpecPlan } from "../model/outcome.ts";
import { plural } from "../model/plural.ts";
import type { SpecRun, SubjectEnd, SubjectRun } from "../run/run-spec.ts";
import { isOverLimit } from "../run/static-check.ts";
import type { TypeCheck } from "../run/typecheck.ts";

/** Name of the second look, at a seed nobody could prepare for. */
export const FRESH = "attempt at a fresh seed";

/** The look at the common seed and the one at the fresh seed. */
export function looksOf({ subjects }: SpecRun): SubjectRun[] {
  return ["attempt", FRESH].flatMap((name) => subjects.get(name) ?? []);
}

export function freshSeedOf({ subjects }: SpecPlan): { freshSeed?: number } {
  const seed = subjects.find(({ name }) => name === FRESH)?.seed;
  return seed === undefined ? {} : { freshSeed: seed };
}

/** Says when only the fresh seed found a failure: grading again may then pass, with the bug still there. */
export function withSecondLook(judgement: Judgement, { subjects }: SpecRun): Judgement {
  const hasFailed = subjects.get(FRESH)?.records.some(({ outcome }) => outcome !== "held") ?? false;
  if (!hasFailed || judgement.reason !== "rejected") return judgement;
  const note = "Only a second run with a fresh seed found this. Use the replay to see it again.";
  return { ...judgement, detail: `${judgement.detail} ${note}` };
}

/** What the attempt changed that all code shares, and that judges it. */
function changedBuiltIn(run: SpecRun): string | undefined {
  return looksOf(run).flatMap(({ tampered }) => tampered)[0];
}

/** Where a run ended that did not come to its end. */
function stoppedEnd(run: SpecRun): SubjectEnd | undefined {
  return looksOf(run).find(({ end }) => end.kind === "stopped")?.end;
}

/** Where a run was stopped, down to the input, in a form that two runs can be compared by. */
export function placeOfStop(run: SpecRun): string {
  const look = looksOf(run).find(({ end }) => end.kind === "stopped");
  return JSON.stringify([look?.end, look?.running]);
}

/** No verdict, if a deadline was missed and the machine may be to blame. */
export function judgeDoubt(run: SpecRun): Judgement | undefined {
  if (run.process.doubt === undefined) return undefined;
  const detail =
    `Time ran out ${whenStopped(stoppedEnd(run))}, but the machine was too busy to tell why. ` +
    "Close programs and grade again.";
  return { verdict: "inconclusive", reason: "noisy", detail };
}

function whenStopped(end: SubjectEnd | undefined): string {
  if (end?.kind !== "stopped") return "between two properties";
  if (end.property !== undefined) return `in the property ${end.property}`;
  return end.during === "load" ? "while your module loads" : "between two properties";
}

/** `call`: the one in which the run ended, if that is known. */
export function stoppedAt(run: SpecRun, call?: string): StoppedAt | undefined {
  const { process } = run;
  const end = stoppedEnd(run);
  if (end?.kind !== "stopped" || end.property === undefined) return undefined;
  if (process.doubt !== undefined) return undefined;
  const { property } = end;
  const changed = changedBuiltIn(run);
  if (changed !== undefined) {
    return { property, outcome: "errored", why: `a run that changed ${changed}` };
  }
  const what = call === undefined ? "a run that" : `${call}, which`;
  switch (process.reason) {
    case "timed-out":
      return { property, outcome: "timed-out", why: `${what} did not return in time` };
    case "memory-limit":
      return { property, outcome: "errored", why: `${what} ran out of memory` };
    case "output-limit":
      return { property, outcome: "errored", why: `${what} printed too much` };
    case "exited":
      return { property, outcome: "errored", why: `${what} ended the process` };
    case "aborted":
      return undefined;
  }
}

/** What makes an attempt ungradable, or undefined. */
export async function judgeGradable(
  denials: readonly ForbiddenUse[],
  types: TypeCheck,
  run: SpecRun,
  explainMissing: (names: readonly string[]) => Promise<string>,
): Promise<Judgement | undefined> {
  if (denials.length > 0) {
    const count = `${denials.length} ${plural(denials.length, "thing")}`;
    const detail = denials.some(isOverLimit)
      ? "It is too large or too deeply nested, so it was not run."
      : `It uses ${count} that an attempt must not use, so it was not run.`;
    return { verdict: "ungradable", reason: "static-denied", detail };
  }
  const end = run.subjects.get("attempt")?.end;
  const missing =
    types.missing.length > 0 ? types.missing : end?.kind === "load-failed" ? end.missing : [];
  const syntaxOnly = types.problems.some(({ code }) => /^TS1\d{3}$/.test(code));
  if (missing.length > 0 && !syntaxOnly) {
    const detail = await explainMissing(missing);
    return { verdict: "ungradable", reason: "missing-export", detail };
  }
  const errors = types.problems.length;
  if (errors === 0) return undefined;
  const detail = `${errors} type ${plural(errors, "error")} in your attempt.`;
  return { verdict: "ungradable", reason: "does-not-compile", detail };
}

/** What ended the run before every property was judged, or undefined. */
export function judgeStop(run: SpecRun, slug: string): Stop | undefined {
  const what = changedBuiltIn(run);
  if (what !== undefined) {
    const detail = `Your code changed ${what}, which the grader relies on. It scores 0.`;
    // How honest code comes to it: `map[key].field = value`, where every object has such a key.
    const hint = what.startsWith("Object.")
      ? ' Is a plain object your map? Use a Map: a key may be "__proto__" or "constructor".'
      : "";
    return { reason: "tampered", detail: `${detail}${hint}` };
  }
  const end = stoppedEnd(run) ?? run.subjects.get("attempt")?.end ?? { kind: "not-reached" };
  if (end.kind === "complete") return undefined;
  if (end.kind === "load-failed") {
    const where = firstFrame(end.stack);
    return {
      reason: "crashed",
      detail: `Your module throws while it loads: ${end.message}${where}`,
    };
  }
  const during = whenStopped(end);
  switch (run.process.reason) {
    case "timed-out":
      return { reason: "timed-out", detail: `Your code did not return ${during}.` };
    case "memory-limit":
      return { reason: "memory-limit", detail: `Your code ran out of memory ${during}.` };
    case "output-limit":
      return { reason: "output-limit", detail: `Your code printed too much ${during}.` };
    case "exited":
      return { reason: "crashed", detail: `Your code ended the process ${during}.` };
    case "aborted":
      throw new KataError("interrupted", { slug });
  }
}

function firstFrame(stack: string | undefined): string {
  const frame = stack?.split("\n").find((line) => /^\s+at .*\.ts:\d+/.test(line));
  return frame === undefined ? "" : ` (${frame.trim()})`;
}

/** The run of an attempt that was not run. */
export const NOTHING_RAN: SpecRun = {
  declared: [],
  importMs: 0,
  subjects: new Map(),
  process: { reason: "exited", code: 0, signal: null, output: "" },
};
