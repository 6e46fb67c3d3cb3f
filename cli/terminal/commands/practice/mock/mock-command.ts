import { join, resolve } from "node:path";
import { isSamePath, pathFrom } from "../../../../../graders/files/index.ts";
import { findKata } from "../../../../../graders/katas/index.ts";
import {
  attemptName,
  EXIT,
  type ExitCode,
  instantOf,
  KataError,
  type Language,
} from "../../../../../graders/model/index.ts";
import {
  ATTEMPTS,
  currentLanguage,
  findWorkspace,
  preferredLanguage,
} from "../../../../../graders/records/index.ts";
import {
  isSavedRound,
  type OpenMock,
  readMock,
  readRepair,
  repairFile,
  resumedFolder,
} from "../../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../../context.ts";
import { backupLine } from "../../../../ui/start-text.ts";
import { wrap } from "../../../../ui/text/wrap.ts";
import { beginRound, type BegunRound } from "../../../../workspace/rounds/begin-round.ts";
import { chooseRound } from "../../../../workspace/rounds/choose-round.ts";
import { resumeDesignRound } from "../../../../workspace/rounds/design/design-round.ts";
import { openSession } from "../../../../workspace/rounds/design/open-session.ts";
import { dropRound } from "../../../../workspace/rounds/end-round.ts";
import { holdInterview } from "../../../dialogues/interview/hold-interview.ts";
import { runInterview } from "../../../dialogues/interview/run-interview.ts";
import { terminalFrontEnd } from "../../../dialogues/terminal-front-end.ts";
import { clockText } from "../../../dialogues/watch/watch-screen.ts";
import { readKey } from "../../../io/read-key.ts";
import { createStyle } from "../../../../ui/text/style.ts";
import type { ArgsOf } from "../../args-of.ts";
import { taskText } from "../repair/repair-text.ts";
import type { MOCK } from "../usage.ts";
import { debriefJson, openEndedRound, showDebrief } from "./design-report.ts";
import { endMock } from "./end-mock.ts";
import { importRound } from "../../../../workspace/rounds/design/import-round.ts";
import { friendRoundText } from "./friend-round.ts";
import { showScaling } from "./scaling-round.ts";

/** Starts a mock interview or continues the open one. Running out of time never ends it. */
export async function run(ctx: CliContext, args: ArgsOf<typeof MOCK>): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const json = args.json === true;
  if (args.drop === true && args.done !== true) return drop(ctx, json);
  if (args.report !== undefined) return await showReport(ctx, args.report, json);
  checkDesignOptions(args);
  if (args.plan === true || args.role === "interviewer") return await runUnrecorded(ctx, args);
  if (args.resume !== undefined && isSavedRound(args.resume))
    return await runImported(ctx, args, resolve(ctx.cwd, args.resume));
  const open = readMock(workspace);
  if (args.resume !== undefined && !isFolderOf(open, workspace, resolve(ctx.cwd, args.resume)))
    return await runUnrecorded(ctx, args);
  if (args.done === true) {
    if (open === undefined) throw new KataError("no-mock", {});
    await endMock(ctx, open, json);
  } else if (open === undefined) await startRound(ctx, args, workspace);
  else await continueRound(ctx, args, open);
  return EXIT.ok;
}

async function startRound(
  ctx: CliContext,
  args: ArgsOf<typeof MOCK>,
  workspace: string,
): Promise<void> {
  if (args.format === "design" && args.role !== "friend" && !isInteractive(ctx, args)) {
    throw new KataError("no-task", {
      format: "design",
      why: "it needs a terminal",
      next: "Run it in one, print its schedule with --plan, or fill in a worksheet: kata worksheet",
    });
  }
  const round = await beginRound(ctx, terminalFrontEnd(ctx), args);
  const { mock, why, backup } = round;
  if (backup !== undefined) ctx.stderr.write(`${backupLine(backup, ctx)}\n`);
  if (why !== undefined) ctx.stderr.write(`${wrap(why, ctx.columns)}\n`);
  const language = await roundLanguage(ctx, mock);
  if (language === "typescript" && preferredLanguage(workspace) === "python")
    ctx.stderr.write(
      "This mock interview is in TypeScript. For one in Python: kata mock --drop, then kata mock --language python\n",
    );
  await showRound(ctx, args, round, { language, isRerun: false });
}

async function continueRound(
  ctx: CliContext,
  args: ArgsOf<typeof MOCK>,
  mock: OpenMock,
): Promise<void> {
  // In a scaling interview, a plain `kata mock` is how the candidate runs the load again.
  const isRerun = mock.isScaling === true && (args.format ?? args.task) === undefined;
  if (!isRerun)
    ctx.stderr.write(
      "This mock interview is still under way. To start another: kata mock --drop\n",
    );
  const language = await roundLanguage(ctx, mock);
  await showRound(ctx, args, { mock }, { language, isRerun });
}

/** Prints the task of a mock interview, and in a terminal goes on to its interactive part. */
async function showRound(
  ctx: CliContext,
  args: ArgsOf<typeof MOCK>,
  round: BegunRound,
  { language, isRerun }: { language: Language | undefined; isRerun: boolean },
): Promise<void> {
  const { mock } = round;
  const json = args.json === true;
  if (mock.isScaling === true) {
    await showScaling(ctx, mock, { isRerun, json });
    return;
  }
  const forFriend = await friendRoundText(ctx, mock);
  ctx.stdout.write(
    json
      ? `${JSON.stringify({ schemaVersion: 1, state: "open", ...mock }, null, 2)}\n`
      : briefing(ctx, mock, language) + (forFriend ?? ""),
  );
  if (forFriend !== undefined || !isInteractive(ctx, args)) return;
  const hasEnded = await runInteractively(ctx, round, args);
  if (hasEnded) await endMock(ctx, mock, false);
}

function isInteractive(ctx: CliContext, { json }: ArgsOf<typeof MOCK>): boolean {
  return ctx.isTty && process.stdin.isTTY && json !== true;
}

async function showReport(ctx: CliContext, path: string | true, json: boolean): Promise<ExitCode> {
  const open = await openEndedRound(ctx, path === true ? undefined : path);
  if (json) {
    const content = {
      schemaVersion: 1,
      report: open.folder.report,
      debrief: debriefJson(ctx, open),
    };
    ctx.stdout.write(`${JSON.stringify(content, null, 2)}\n`);
  } else await showDebrief(ctx, open);
  return EXIT.ok;
}

function checkDesignOptions(args: ArgsOf<typeof MOCK>): void {
  const name = (["role", "set", "plan", "resume"] as const).find((it) => it in args);
  if (name !== undefined && args.format !== "design") {
    const why = `--${name} is only for a design interview`;
    throw new KataError("bad-option", {
      option: "--format",
      value: `"${args.format}"`,
      why,
      command: "mock",
    });
  }
  if (args.plan === true && args.json === true) {
    const why = "the schedule has no JSON form";
    throw new KataError("bad-option", { option: "--plan", value: "--json", why, command: "mock" });
  }
}

/** Records a mock interview that was saved from the whiteboard, or continues it if it has not ended. */
async function runImported(
  ctx: CliContext,
  args: ArgsOf<typeof MOCK>,
  file: string,
): Promise<ExitCode> {
  const mock = await importRound(ctx, file);
  const workspace = findWorkspace(ctx.cwd);
  const open = await openSession(ctx, workspace, { resume: join(workspace, mock.folder) });
  if (!open.session.isDone) return await run(ctx, { ...args, resume: open.folder.dir });
  await endMock(ctx, mock, args.json === true);
  return EXIT.ok;
}

/** Prints a schedule, interviews someone else, or resumes an interview other than the open one. */
async function runUnrecorded(ctx: CliContext, args: ArgsOf<typeof MOCK>): Promise<ExitCode> {
  const round = args.resume === undefined ? await chooseRound(ctx, args) : undefined;
  return await runInterview(ctx, {
    ...args,
    system: round?.task,
    minutes: round?.plannedMinutes,
    level: round?.level,
  });
}

function isFolderOf(mock: OpenMock | undefined, workspace: string, path: string): boolean {
  return mock !== undefined && isSamePath(resumedFolder(path).dir, join(workspace, mock.folder));
}

function drop(ctx: CliContext, json: boolean): ExitCode {
  const mock = dropRound(ctx);
  const work = mock === undefined ? "Your work" : `Your work on ${mock.task}`;
  ctx.stdout.write(
    json
      ? `${JSON.stringify({ schemaVersion: 1, state: "dropped", ...mock }, null, 2)}\n`
      : `Dropped the interview. ${work} stays where it is.\n`,
  );
  return EXIT.ok;
}

async function roundLanguage(
  ctx: CliContext,
  { format, task, isScaling }: OpenMock,
): Promise<Language | undefined> {
  if (format === "design") return undefined;
  if (format === "repair" || isScaling === true) return "typescript";
  return currentLanguage(ctx, await findKata(ctx, task));
}

function briefing(
  ctx: CliContext,
  { format, task, startedAt, plannedMinutes }: OpenMock,
  language: Language = "typescript",
): string {
  const title = createStyle(ctx.color).bold(`Mock ${format} interview: ${task}`);
  if (format === "design") return `${title}\n\n`;
  const workspace = findWorkspace(ctx.cwd);
  const repair = format === "repair" ? readRepair(workspace, task) : undefined;
  const coding = [
    `Read:    kata show ${task}`,
    `Edit:    ${pathFrom(ctx.cwd, join(workspace, ATTEMPTS, task, attemptName(task, language)))}`,
    `Test:    kata test ${task}`,
    `Grade:   kata watch ${task}\n`,
  ].join("\n");
  const repairing =
    repair === undefined
      ? "The repair is over.\n"
      : taskText(task, repairFile(workspace, task), repair, ctx, { isMock: true });
  const clock = clockText(instantOf(startedAt) ?? ctx.now(), plannedMinutes, ctx.now());
  return `${title}, ${clock}\n\n${format === "repair" ? repairing : coding}Clock:   kata mock\nFinish:  kata mock --done\n`;
}

/**
 * Runs the interactive part of a mock interview.
 * @returns whether the candidate ended it
 */
async function runInteractively(
  ctx: CliContext,
  { mock, interview }: BegunRound,
  args: ArgsOf<typeof MOCK>,
): Promise<boolean> {
  if (mock.format === "repair") return false;
  if (mock.format === "design") {
    const { resume: _, ...options } = args;
    const open = interview ?? (await resumeDesignRound(ctx, mock, options));
    await holdInterview(ctx, open);
    return open.session.isDone;
  }
  if (
    !(await confirm(
      ctx,
      "Enter watches your file and shows the clock; any other key returns to the shell.",
    ))
  )
    return false;
  const { watchAttempts } = await import("../../../dialogues/watch/watch-attempts.ts");
  await watchAttempts(ctx, mock.task);
  return await confirm(ctx, "Enter ends the interview; any other key keeps the clock running.");
}

async function confirm(ctx: CliContext, question: string): Promise<boolean> {
  ctx.stdout.write(`\n${question} `);
  const key = await readKey();
  ctx.stdout.write("\n");
  return key === "return" || key === "enter";
}
