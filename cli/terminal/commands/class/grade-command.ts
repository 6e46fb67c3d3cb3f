import { randomInt } from "node:crypto";
import { availableParallelism } from "node:os";
import { isAbsolute, resolve } from "node:path";
import {
  abbreviateList,
  type ClassDesign,
  type ClassState,
  earlierTasksAfter,
  finalReport,
  finalSheetGrade,
  gradeSheets,
  gradeTasks,
  type Identity,
  markedText,
  planClass,
  readSubmissions,
  ResultsFolder,
  type Rules,
  seedOfClass,
  type SheetTask,
  type Submission,
  submissionFingerprint,
  type Submissions,
  type Task,
} from "../../../../graders/class/index.ts";
import { pathFrom } from "../../../../graders/files/index.ts";
import { mainRulesHold } from "../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  KataError,
  plural,
  withoutControls,
} from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { screenForUse } from "../../../workspace/packs/prove-for-use.ts";
import { requireProof } from "../../../workspace/katas/require-proof.ts";
import { terminalFrontEnd } from "../../dialogues/terminal-front-end.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import type { ArgsOf } from "../args-of.ts";

import { ClassProgress } from "./class-progress.ts";
import { classTasks } from "./class-tasks.ts";
import { addAutograder } from "./platforms/add-autograder.ts";
import { gradescopeTimes } from "./platforms/gradescope-times.ts";
import { readRules } from "./read-rules.ts";
import { writeResults } from "./report/write-results.ts";
import { requireSandbox } from "./require-sandbox.ts";
import { wordFeedback } from "./sheets/word-feedback.ts";
import type { CLASS_GRADE } from "./usage.ts";

type Args = ArgsOf<typeof CLASS_GRADE>;

/** Caps the default `--jobs`: one process serves modules to all workers, and each worker may use a gigabyte. */
const MAX_DEFAULT_JOBS = 8;
const COMMAND = "class grade";

/** Grades a class. Exits 0 if every submission has a verdict, pass or fail, and otherwise 5. */
export async function run(ctx: CliContext, args: Args): Promise<ExitCode> {
  const results = openResults(ctx, args);
  const previous = results.hasState ? results.readState() : undefined;
  const { katas, designs } = await classTasks(ctx, args, COMMAND);
  const rules = readRules(ctx, args, COMMAND, [...katas, ...designs]);
  const shard = readShard(args.shard);
  const only = onlyStudent(ctx, args, rules);
  const isRegrade = args.regrade === true;
  const read = (): Promise<Submissions> =>
    readSubmissions(ctx.cwd, args.submissions, katas, {
      designs: designs,
      only,
      encoding: args.encoding,
      markedText: previous && !isRegrade ? (content) => markedText(previous, content) : undefined,
    });
  const { submissions, ignored, notes } = await read();
  if (katas.length > 0)
    await requireSandbox(ctx, katas, results.path, args.withoutBubblewrap === true);
  for (const kata of katas)
    await (args.verify === false
      ? screenForUse(ctx, kata.slug)
      : requireProof(ctx, terminalFrontEnd(ctx), kata, { isForOthers: true }));

  const freshSeed =
    args.freshSeed ??
    previous?.freshSeed ??
    (only === undefined ? seedOfClass(submissions) : randomInt(2 ** 31));
  const hasBudgets = args.budget !== false;
  const {
    tasks: allTasks,
    sheets: allSheets,
    ...plan
  } = planClass(katas, submissions, freshSeed, designs);
  const state: ClassState = {
    formatVersion: 1,
    freshSeed,
    hasBudgets,
    ...plan,
    earlierTasks: earlierTasksAfter(previous, plan.katas, isRegrade),
    ignored,
    notes,
    rules,
  };
  if (previous !== undefined && args.rulings === undefined)
    warnOfDroppedOverrides(ctx, previous, designs, results);
  results.writeState(state);

  const isInShard = (_: unknown, index: number): boolean => index % shard.of === shard.index;
  const [tasks, sheets] = [allTasks.filter(isInShard), allSheets.filter(isInShard)];
  const jobs = args.jobs ?? Math.min(availableParallelism(), MAX_DEFAULT_JOBS);
  await untilInterrupted(async (signal) => {
    const work = {
      results,
      signal,
      onResume: (count: number) =>
        log(ctx, `Continuing: ${count} ${count === 1 ? "was" : "were"} checked before.`),
      startProgress: (step: string, count: number) => new ClassProgress(ctx, step, count),
    };
    if (designs.length > 0) {
      log(ctx, `Grading ${sheets.length} distinct ${plural(sheets.length, "worksheet")}.`);
      await gradeSheets(sheets, work, wordFeedback, isRegrade);
    }
    if (katas.length === 0) return;
    log(
      ctx,
      `Grading ${tasks.length} distinct ${plural(tasks.length, "attempt")}, ${jobs} at a time.`,
    );
    await gradeTasks(tasks, { ...work, jobs, freshSeed, hasBudgets });
  });
  await warnOfChanges(ctx, submissions, read);
  if (args.shard !== undefined) return endShard(ctx, args, results, tasks, sheets);
  if (only === undefined) await addAutograder(ctx, results.path, state);
  return writeResults(ctx, results, state, {
    isJson: args.json === true,
    showsReports: only !== undefined,
  });
}

function readShard(text = "1/1"): { index: number; of: number } {
  const [, number = 0, of = 0] = (/^(\d{1,4})\/(\d{1,4})$/.exec(text) ?? []).map(Number);
  if (number >= 1 && number <= of) return { index: number - 1, of };
  const why = "give a part and the number of parts, from 1/4 to 4/4";
  throw new KataError("bad-option", {
    option: "--shard",
    value: `"${text}"`,
    why,
    command: COMMAND,
  });
}

function openResults({ cwd }: CliContext, { submissions, out = "results" }: Args): ResultsFolder {
  const results = new ResultsFolder(resolve(cwd, out));
  if (!isAbsolute(pathFrom(resolve(cwd, submissions), results.path))) {
    const why = "it is inside the submissions";
    throw new KataError("bad-option", { option: "--out", value: out, why, command: COMMAND });
  }
  results.requireOurs();
  return results;
}

function onlyStudent(ctx: CliContext, args: Args, { formats }: Rules): Identity | undefined {
  if (args.student === undefined) return undefined;
  const folder = resolve(ctx.cwd, args.submissions);
  const times = formats?.includes("gradescope") ? gradescopeTimes(ctx.stderr, folder) : {};
  return { student: args.student, ...times };
}

/** Warns about students whose last grade had an override that this run drops. The results do not store `--rulings`. */
function warnOfDroppedOverrides(
  ctx: CliContext,
  previous: ClassState,
  designs: readonly ClassDesign[],
  results: ResultsFolder,
): void {
  const isOverridden = (key: string): boolean =>
    finalSheetGrade(results.readSheetOutcome(key))?.remarks.includes("ruled") === true;
  const students = previous.students.filter(({ attempts }) =>
    designs.some(({ slug }) => {
      const attempt = attempts[slug];
      return attempt !== undefined && "key" in attempt && isOverridden(attempt.key);
    }),
  );
  if (students.length === 0) return;
  log(
    ctx,
    `The last run had overrides for ${abbreviateList(students.map(({ student }) => student))}, ` +
      "and this run has none. To keep them, run it again with --rulings <file>.",
  );
}

async function warnOfChanges(
  ctx: CliContext,
  graded: readonly Submission[],
  read: () => Promise<Submissions>,
): Promise<void> {
  const { submissions: now } = await read().catch(() => ({ submissions: [] }));
  const changed = [...notIn(graded, now), ...notIn(now, graded)].flatMap(({ owners }) => owners);
  const names = [...new Set(changed.map(({ student }) => student))];
  if (names.length === 0) return;
  log(
    ctx,
    `Changed meanwhile: ${abbreviateList(names)}. These grades are of the files as they were ` +
      "at the start. Run the command again to update them.",
  );
}

function notIn(some: readonly Submission[], others: readonly Submission[]): Submission[] {
  const known = new Set(others.map(submissionFingerprint));
  return some.filter((submission) => !known.has(submissionFingerprint(submission)));
}

function endShard(
  ctx: CliContext,
  args: Args,
  results: ResultsFolder,
  tasks: readonly Task[],
  sheets: readonly SheetTask[],
): ExitCode {
  const openTasks = tasks.filter(({ key }) => {
    const report = finalReport(results.readOutcome(key, "properties"));
    const needsBudgets = args.budget !== false && report !== undefined && mainRulesHold(report);
    return (needsBudgets ? finalReport(results.readOutcome(key, "full")) : report) === undefined;
  }).length;
  const open =
    openTasks + sheets.filter(({ key }) => !finalSheetGrade(results.readSheetOutcome(key))).length;
  const total = tasks.length + sheets.length;
  const facts = { shard: args.shard, folder: results.path, graded: total - open, open };
  ctx.stdout.write(
    args.json === true
      ? `${JSON.stringify({ schemaVersion: 1, ...facts }, null, 2)}\n`
      : `Shard ${args.shard}: ${facts.graded} of ${total} have a verdict.\n` +
          "When all shards are done, merge them: kata class report <the folder that holds them all>\n",
  );
  return open === 0 ? EXIT.ok : EXIT.inconclusive;
}

function log({ stderr }: CliContext, line: string): void {
  stderr.write(`${withoutControls(line)}\n`);
}
