import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  KataError,
  makeScratchFolder,
  removeScratchFolder,
  type GradeReport,
} from "../../../graders/index.ts";
import type { CliContext } from "../../context.ts";
import { writeProblem } from "../../workspace/write-problem.ts";
import { finalReport, type Outcome, type ResultsFolder, type Stage } from "../results-folder.ts";
import { ClassProgress } from "./class-progress.ts";
import { Lane } from "./lane.ts";
import type { Task } from "./plan-class.ts";
import { restsOnClock } from "./rests-on-clock.ts";

export interface ClassWork {
  readonly ctx: CliContext;
  readonly results: ResultsFolder;
  readonly jobs: number;
  readonly freshSeed: number;
  readonly hasBudgets: boolean;
  readonly signal: AbortSignal;
}

type Grade = (lane: Lane, task: Task) => Promise<GradeReport>;

/**
 * Grades all that has no grade yet: everybody's properties first, then the budgets of those who hold them.
 * @throws KataError `class-interrupted` or `results-unwritable`
 */
export async function gradeTasks(tasks: readonly Task[], work: ClassWork): Promise<void> {
  const { results, freshSeed } = work;
  const kept = ({ key }: Task, stage: Stage): GradeReport | undefined =>
    finalReport(results.readOutcome(key, stage));
  const scratch = makeClassFolder();
  try {
    const open = tasks.filter((task) => kept(task, "properties") === undefined);
    if (open.length < tasks.length)
      work.ctx.stderr.write(`Continuing: ${tasks.length - open.length} were checked before.\n`);
    await runStage("properties", open, work, scratch, (lane, task) =>
      lane.gradeProperties(task, freshSeed),
    );
    if (!work.hasBudgets) return;
    const accepted = tasks.filter(
      (task) => kept(task, "properties")?.verdict === "passed" && kept(task, "full") === undefined,
    );
    await runStage("full", accepted, work, scratch, (lane, task) => {
      const report = kept(task, "properties");
      if (report === undefined) throw new Error("its grade was deleted from the results");
      return lane.gradeBudgets(task, report);
    });
  } finally {
    removeScratchFolder(scratch);
  }
}

/** Side by side; then again, one at a time, whatever may have suffered from its neighbors. */
async function runStage(
  stage: Stage,
  tasks: readonly Task[],
  work: ClassWork,
  scratch: string,
  grade: Grade,
): Promise<void> {
  const { results, jobs, signal } = work;
  const step = stage === "properties" ? "Properties" : "Budgets";
  const isCrowded = jobs > 1 && tasks.length > 1;
  const doubtful: Task[] = [];
  await inLanes(step, tasks, work, scratch, async (lane, task) => {
    const outcome = await outcomeOf(() => grade(lane, task), signal);
    if (isCrowded && "report" in outcome && restsOnClock(outcome.report)) doubtful.push(task);
    else results.writeOutcome(task.key, stage, outcome);
  });
  const alone = { ...work, jobs: 1 };
  await inLanes(`${step} again, one at a time`, doubtful, alone, scratch, async (lane, task) => {
    results.writeOutcome(task.key, stage, await outcomeOf(() => grade(lane, task), signal));
  });
}

async function inLanes(
  step: string,
  tasks: readonly Task[],
  { ctx, jobs, signal }: ClassWork,
  scratch: string,
  run: (lane: Lane, task: Task) => Promise<void>,
): Promise<void> {
  if (tasks.length === 0) return;
  const progress = new ClassProgress(ctx, step, tasks.length);
  const failed = new AbortController();
  const waiting = tasks.values();
  const lanes = Array.from({ length: Math.min(jobs, tasks.length) }, async (_, index) => {
    const lane = new Lane(join(scratch, `${index}`), AbortSignal.any([signal, failed.signal]));
    try {
      for (const task of waiting) {
        await run(lane, task);
        if (failed.signal.aborted) return;
        progress.advance();
      }
    } catch (error) {
      failed.abort(error);
    } finally {
      await lane.close();
    }
  });
  await Promise.all(lanes);
  progress.clear();
  failed.signal.throwIfAborted();
}

/** One attempt that breaks the grader costs one row. A full disk would cost them all, so it stops the run. */
async function outcomeOf(grade: () => Promise<GradeReport>, signal: AbortSignal): Promise<Outcome> {
  try {
    const report = await grade();
    signal.throwIfAborted();
    return { report };
  } catch (error) {
    if (signal.aborted || (error instanceof KataError && error.code === "interrupted"))
      throw new KataError("class-interrupted");
    for (let cause = error; cause instanceof Error; cause = cause.cause) {
      const { code } = cause as NodeJS.ErrnoException;
      if (code === "ENOSPC" || code === "EDQUOT") throw scratchProblem(cause);
    }
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

function makeClassFolder(): string {
  try {
    return makeScratchFolder("class");
  } catch (error) {
    throw scratchProblem(error);
  }
}

function scratchProblem(error: unknown): KataError {
  return new KataError("results-unwritable", { file: tmpdir(), why: writeProblem(error) }, error);
}
