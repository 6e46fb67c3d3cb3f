import { statSync } from "node:fs";
import { join } from "node:path";
import {
  type ExampleRun,
  type GradeReport,
  KataError,
  type KataOnDisk,
  loadKata,
  pathFrom,
  tryExamples,
  WarmSpec,
} from "../../../../graders/katas/index.ts";
import { gradeInLevels } from "../../../../graders/records/attempts/levels/grade-in-levels.ts";
import { shownLevel } from "../../../../graders/records/attempts/levels/shown-levels.ts";
import { appendEvent, appendReport } from "../../../../graders/records/history/history-file.ts";
import { readRecords } from "../../../../graders/records/history/records.ts";
import { requireProof } from "../../katas/require-proof.ts";
import { startKata } from "../../katas/start-kata.ts";
import type { GradeStep } from "../../api/katas.ts";
import type { CallOptions } from "../../api/operation.ts";
import type { LocalContext } from "../local-context.ts";
import { attemptFiles, mainFile } from "./attempt-files.ts";
import { openExamples } from "./open-examples.ts";
import { SharedRun } from "./shared-run.ts";
import { stepTeller } from "./step-teller.ts";

/** Runs one task at a time: budgets are timed, and an attempt must not be replaced while it is graded. */
export class AttemptRunner {
  readonly #ctx: LocalContext;
  readonly #warm = new WarmSpec();
  readonly #grades = new Map<string, { version: string; run: SharedRun<GradeReport, GradeStep> }>();
  #queue: Promise<unknown> = Promise.resolve();

  constructor(ctx: LocalContext) {
    this.#ctx = ctx;
    // Even a grade that is stopped leaves a spare worker, so this waits for it.
    ctx.closed.addEventListener("abort", () => void this.#queue.then(() => this.#warm.close()));
  }

  async warmUp(): Promise<void> {
    await this.#queue;
    if (!this.#ctx.closed.aborted) this.#warm.prepareWorker();
  }

  start({ slug }: KataOnDisk, again: boolean): Promise<string | null> {
    return this.#inTurn(slug, undefined, async () => {
      const ctx = this.#ctx;
      const { backup, isNew, levels } = await startKata(ctx, slug, { again });
      // As in a drill: after giving up on an untouched stub, a new attempt still starts now.
      if (!isNew && !readRecords(ctx).of(slug).isBegun) {
        const at = ctx.now().toISOString();
        appendEvent(ctx, ctx.cwd, {
          event: "started",
          kata: slug,
          at,
          ...(levels > 0 && { inLevels: true }),
        });
      }
      return backup === undefined ? null : pathFrom(ctx.cwd, backup);
    });
  }

  runExamples(kata: KataOnDisk, cancel: AbortSignal | undefined): Promise<ExampleRun> {
    const ctx = this.#ctx;
    return this.#inTurn(kata.slug, cancel, async (signal) => {
      const file = await mainFile(ctx, kata.slug);
      await requireProof(ctx, kata);
      const testsFor = (module: string): string =>
        openExamples(kata, shownLevel(ctx, kata), module);
      return await tryExamples(loadKata(ctx, kata.slug), file, testsFor, signal);
    });
  }

  async grade({ slug }: KataOnDisk, caller: CallOptions<GradeStep>): Promise<GradeReport> {
    const version = await versionOf(this.#ctx, slug);
    const last = this.#grades.get(slug);
    if (last?.version === version && last.run.isUnderWay) return await last.run.join(caller);
    if ([...this.#grades.values()].some(({ run }) => run.isUnderWay))
      caller.onUpdate?.({ kind: "waiting" });
    const run = new SharedRun<GradeReport, GradeStep>((cancel, tell) =>
      this.#inTurn(slug, cancel, (signal) => this.#gradeAndRecord(slug, signal, tell)),
    );
    this.#grades.set(slug, { version, run });
    return await run.join(caller);
  }

  async #gradeAndRecord(
    slug: string,
    signal: AbortSignal,
    tell: (step: GradeStep) => void,
  ): Promise<GradeReport> {
    const ctx = this.#ctx;
    const [kata, file] = [loadKata(ctx, slug), await mainFile(ctx, slug)];
    await requireProof(ctx, kata);
    tell({ kind: "compiling" });
    const onProgress = stepTeller(tell);
    const request = { kata, file, budget: true, warm: this.#warm, signal, onProgress };
    const report = await gradeInLevels(ctx, ctx.cwd, request);
    appendReport(ctx, ctx.cwd, report);
    return report;
  }

  #inTurn<Result>(
    slug: string,
    cancel: AbortSignal | undefined,
    task: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const { closed } = this.#ctx;
    const signal = cancel === undefined ? closed : AbortSignal.any([closed, cancel]);
    const result = this.#queue.then(() => {
      if (signal.aborted) throw new KataError("interrupted", { slug });
      return task(signal);
    });
    this.#queue = result.catch(() => {});
    return result;
  }
}

/** Changes whenever one of the attempt's files is saved. */
async function versionOf(ctx: LocalContext, slug: string): Promise<string> {
  const stats = (await attemptFiles(ctx, slug)).map((path) =>
    statSync(join(ctx.cwd, path), { throwIfNoEntry: false }),
  );
  return stats.map((it) => [it?.mtimeMs, it?.size, it?.ino]).join();
}
