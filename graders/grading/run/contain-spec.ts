import type { Kata } from "../../content/model/kata.ts";
import type { SpecPlan } from "../../content/model/outcome.ts";
import type { ContainedProcess, ProcessEnd } from "./contained-process.ts";
import { LIMITS } from "./limits.ts";
import { SpareWorker } from "./spare-worker.ts";
import { SpecHost } from "./spec-host.ts";
import type { TestResult } from "./test-results.ts";
import type { WarmSpec } from "./warm-spec.ts";

export interface ContainSpecOptions {
  readonly signal?: AbortSignal;
  /** Replacement source text, by file. */
  readonly replaced?: ReadonlyMap<string, string>;
  /** Caches state for the next run of the same spec. */
  readonly warm?: WarmSpec;
  /** Called for each record. It is expected to reset the worker's deadline. */
  readonly onRecord: (json: unknown, worker: ContainedProcess) => void;
  /** Whether all planned results have been reported. */
  readonly isFinished: () => boolean;
}

/** How a spec's process ended. */
export interface SpecEnd extends ProcessEnd {
  /** Why the spec could not be loaded. */
  readonly problem: string | undefined;
  readonly tests: readonly TestResult[];
}

/** Runs a spec in one contained process, and resolves however the process ends. */
export async function containSpec(
  kata: Pick<Kata, "root" | "paths">,
  plan: SpecPlan,
  { signal, replaced, warm, onRecord, isFinished }: ContainSpecOptions,
): Promise<SpecEnd> {
  const spare = warm?.takeWorker() ?? new SpareWorker();
  const worker = spare.begin(plan, (json) => onRecord(json, worker));
  const abort = (): void => worker.kill("aborted");
  signal?.addEventListener("abort", abort, { once: true });
  if (signal?.aborted === true) abort();
  worker.deadline(LIMITS.bootMs);
  const subjectFiles = plan.subjects.map(({ file }) => file);
  let host: SpecHost | undefined;
  let problem: string | undefined;
  try {
    host = await (warm?.hostFor(kata, subjectFiles) ?? SpecHost.open(kata, subjectFiles, replaced));
    problem = await host.run(worker);
  } finally {
    signal?.removeEventListener("abort", abort);
    if (!isFinished()) await settle(worker);
    worker.kill("exited");
    if (warm === undefined) await host?.close();
    else warm.prepareWorker();
  }
  return { ...(await worker.ended), problem, tests: host.tests };
}

/** Gives a worker that is about to exit time to do so, so that its real exit reason is recorded. */
async function settle(worker: ContainedProcess): Promise<void> {
  await Promise.race([worker.ended, new Promise((resolve) => setTimeout(resolve, 100))]);
}
