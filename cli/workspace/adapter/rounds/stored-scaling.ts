import { readFileSync } from "node:fs";
import {
  findKata,
  isMissingOrEmpty,
  KataError,
  type KataOnDisk,
  saveFile,
} from "../../../../graders/katas/index.ts";
import {
  type FollowUp,
  readAnswers,
  withAnswers,
  writeAnswers,
} from "../../../../graders/rounds/lifecycle/follow-up-answers.ts";
import { type OpenMock, readMock } from "../../../../graders/rounds/lifecycle/open-mock.ts";
import { recordMock } from "../../../../graders/rounds/lifecycle/record-mock.ts";
import { minutesBetween } from "../../../../graders/records/history/attempts.ts";
import { readRecords } from "../../../../graders/records/history/records.ts";
import {
  beginScaling,
  requireRound,
  runScaling,
} from "../../../../graders/rounds/system/play-scaling.ts";
import { servicePath } from "../../../../graders/rounds/system/scaling-folder.ts";
import { readRuns } from "../../../../graders/rounds/system/scaling-runs.ts";
import {
  scalingStatement,
  scalingTask,
} from "../../../../graders/rounds/system/scaling-statement.ts";
import { mockReport } from "../../rounds/mock-report.ts";
import { scalingResult } from "../../rounds/system/scaling-result.ts";
import { requireProof } from "../../katas/require-proof.ts";
import type { OpenScaling, ScalingOverview } from "../../api/scaling.ts";
import { confined } from "../files/editable-file.ts";
import type { LocalContext } from "../local-context.ts";
import { prepareLesson, prepareMarkdown } from "../reading/prepare-markdown.ts";

const ROUND_MINUTES = 45;

export async function read(ctx: LocalContext, slug: string): Promise<ScalingOverview> {
  const kata = await findKata(ctx, slug);
  const mock = ifOpen(ctx, slug);
  return {
    task: prepareMarkdown(
      scalingTask(requireRound(kata)),
      kata.paths.statement,
      kata.pack?.namespace,
    ),
    open: mock && describeOpen(ctx, kata, mock),
    lastReport: lastReport(ctx, slug),
  };
}

export async function start(ctx: LocalContext, slug: string, signal: AbortSignal): Promise<void> {
  const kata = await findKata(ctx, slug);
  confined(ctx.cwd, "mocks");
  await requireProof(ctx, kata);
  await beginScaling(ctx, kata, ROUND_MINUTES, signal);
}

export async function run(ctx: LocalContext, slug: string, signal: AbortSignal): Promise<void> {
  await requireProof(ctx, await findKata(ctx, slug));
  await runScaling(ctx, requireOpen(ctx, slug), signal);
}

export function answer(ctx: LocalContext, slug: string, followUp: FollowUp): void {
  const folder = confined(ctx.cwd, requireOpen(ctx, slug).folder);
  const others = readAnswers(ctx, folder).filter(({ question }) => question !== followUp.question);
  writeAnswers(folder, [...others, followUp]);
}

export function finish(ctx: LocalContext, slug: string): void {
  const mock = requireOpen(ctx, slug);
  const folder = confined(ctx.cwd, mock.folder);
  const result = scalingResult(mock, readRuns(folder));
  const followUps = withAnswers(result.questions ?? [], readAnswers(ctx, folder));
  const report = mockReport(mock, result, followUps, readRecords(ctx).of(slug).isUnlocked);
  recordMock(ctx, mock, result, () =>
    saveFile(confined(ctx.cwd, `${mock.folder}/report.md`), report),
  );
}

function describeOpen(ctx: LocalContext, kata: KataOnDisk, mock: OpenMock): OpenScaling {
  const { paths, pack } = kata;
  const folder = confined(ctx.cwd, mock.folder);
  const runs = readRuns(folder);
  return {
    ...mock,
    statement: prepareMarkdown(
      scalingStatement(kata, runs.round),
      paths.statement,
      pack?.namespace,
    ),
    stub: readFileSync(paths.stub, "utf8"),
    path: servicePath(mock),
    minutesUsed: minutesBetween(mock.startedAt, ctx.now().toISOString()) ?? 0,
    runs,
    followUps: withAnswers(scalingResult(mock, runs).questions ?? [], readAnswers(ctx, folder)),
  };
}

function lastReport(ctx: LocalContext, slug: string): ScalingOverview["lastReport"] {
  const { mocks } = readRecords(ctx).of(slug);
  const folder = mocks.findLast(({ isScaling }) => isScaling === true)?.folder;
  if (folder === undefined) return undefined;
  const file = confined(ctx.cwd, `${folder}/report.md`);
  if (isMissingOrEmpty(file)) return undefined;
  return prepareLesson(readFileSync(file, "utf8").replace(/^# .*/, "## Your last round"), file);
}

function ifOpen({ cwd }: LocalContext, slug: string): OpenMock | undefined {
  const mock = readMock(cwd);
  if (mock?.isScaling !== true || mock.task !== slug) return undefined;
  for (const path of [servicePath(mock), `${mock.folder}/runs.json`, `${mock.folder}/answers.json`])
    confined(cwd, path);
  return mock;
}

function requireOpen(ctx: LocalContext, slug: string): OpenMock {
  const mock = ifOpen(ctx, slug);
  if (mock === undefined) throw new KataError("round-moved-on", {});
  return mock;
}
