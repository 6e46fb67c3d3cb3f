import { existsSync } from "node:fs";
import { EXIT, type ExitCode } from "../../../graders/index.ts";
import { createVariant } from "../../../graders/worksheet/definition/variant.ts";
import { kataRows } from "../../../graders/worksheet/render/kata-rows.ts";
import { renderMarkdown } from "../../../graders/worksheet/render/render-markdown.ts";
import type { ArgsOf } from "../../commands/args-of.ts";
import type { CliContext } from "../../context.ts";
import { pathFrom } from "../../terminal/path-from.ts";
import { shellWord } from "../../terminal/shell-word.ts";
import { createStyle, withoutControls } from "../../terminal/style.ts";
import { wrap } from "../../terminal/wrap.ts";
import { appendLine } from "../../workspace/append-line.ts";
import { saveFile } from "../../workspace/save-file.ts";
import { cannotWrite } from "../../workspace/write-problem.ts";
import { conductSession } from "./conduct-session.ts";
import { copySheet, createFolder, readSheet, viewSheet } from "./interview-folder.ts";
import { gradeCommand, interviewReport } from "./interview-report.ts";
import type { LineSource } from "../../terminal/line-source.ts";
import { type OpenSession, openSession } from "./open-session.ts";
import type { Command } from "./read-command.ts";
import type { SessionEvent } from "./session-event.ts";
import { appendSessionEvent } from "./session-log.ts";
import {
  type Page,
  clockText,
  commandsText,
  eventText,
  interviewerText,
  scheduleText,
  timeText,
} from "./session-text.ts";
import { setFlags } from "./set-flags.ts";

/**
 * Holds a mock interview on the lines of a terminal, or prints its schedule.
 *
 * @param lines undefined where nobody is there to type: then there is only the schedule
 * @throws KataError `unknown-system`, `bad-option`, `session-exists`, `session-unreadable`, `cannot-write`.
 */
export async function holdInterview(
  ctx: CliContext,
  workspace: string,
  args: ArgsOf<"interview">,
  lines: (() => LineSource) | undefined,
): Promise<ExitCode> {
  const open = await openSession(ctx, workspace, args);
  const { session, folder, isNew } = open;
  if (args.plan === true || lines === undefined) {
    ctx.stdout.write(`${scheduleText(session)}\n`);
    if (args.plan !== true) {
      ctx.stderr.write("An interview needs a terminal, so this is only the schedule.\n");
    }
    return EXIT.ok;
  }
  if (isNew) {
    createFolder(folder, await blankSheet(ctx, open), pathFrom(ctx.cwd, folder.dir));
    for (const event of session.events) appendSessionEvent(folder.log, event);
  }
  // The report of a finished session may hold a rubric that somebody has filled in.
  const hasReport = session.isDone && existsSync(folder.report);
  if (!session.isDone) await talk(ctx, open, lines());
  if (session.isDone && !hasReport) writeReport(open);
  const farewell = session.isDone ? finished(ctx, open) : stopped(ctx, open);
  ctx.stdout.write(farewell);
  return EXIT.ok;
}

async function talk(ctx: CliContext, open: OpenSession, source: LineSource): Promise<void> {
  const { session, folder } = open;
  const say = (text: string): void => {
    if (text !== "") source.above(() => ctx.stdout.write(`${text}\n`));
  };
  say(welcome(ctx, open));
  try {
    await conductSession(session, {
      now: () => ctx.now().getTime(),
      nextLine: (ms) => source.next(ms),
      sheet: () => viewSheet(folder.worksheet),
      keep: (event) => {
        if (event.kind === "twist" && !existsSync(folder.beforeTwist)) {
          copySheet(folder.worksheet, folder.beforeTwist);
        }
        appendSessionEvent(folder.log, event);
      },
      show: (event) => say(show(ctx, open, event)),
      answer: (command, at) => say(answer(open, command, at)),
      idle: ({ kind }) => say(IDLE[kind] ?? "There is nothing to do."),
    });
  } finally {
    source.close();
  }
}

const IDLE: Readonly<Partial<Record<Command["kind"], string>>> = {
  ask: "There are no more follow-ups for this section.",
  back: "This is the first section.",
  "maybe-done": "Type next to leave this section, or /done to end the interview.",
  next: "This section has only just begun. To leave it too, type skip.",
  twist: "The requirement has already changed.",
};

function answer({ session }: OpenSession, command: Command, at: number): string {
  if (command.kind === "time") return timeText(session, at);
  const commands = commandsText(session.setup.role);
  if (command.kind !== "unknown") return commands;
  return `There is no /${withoutControls(command.word)}.\n${commands}`;
}

async function blankSheet(ctx: CliContext, { session }: OpenSession): Promise<string> {
  const { system, setup } = session;
  return renderMarkdown({
    variant: createVariant(system, setup.overrides),
    audience: "candidate",
    prefix: system.conventions.prefix,
    hints: false,
    katas: await kataRows(ctx, system),
  });
}

function pageOf(ctx: CliContext): Page {
  return { width: Math.min(ctx.columns, 100), style: createStyle(ctx.color) };
}

function welcome(ctx: CliContext, open: OpenSession): string {
  const { session, folder, isNew } = open;
  const page = pageOf(ctx);
  const [started] = session.events;
  const here: SessionEvent = { kind: "section", id: session.section.id, at: session.at };
  return [
    scheduleText(session),
    "",
    commandsText(session.setup.role),
    "",
    `Fill in: ${pathFrom(ctx.cwd, folder.worksheet)}`,
    ...interviewersPart(ctx, open),
    wrap(`The task: ${session.system.prompt}`, page.width),
    ...(isNew ? [] : ["", `Resuming at ${timeText(session, session.at)}`]),
    show(ctx, open, isNew && started !== undefined ? started : here),
  ].join("\n");
}

/** Where the interviewer finds the expected figures, and in a pair the script. */
function interviewersPart(ctx: CliContext, { session, folder }: OpenSession): string[] {
  const { role, system, overrides } = session.setup;
  if (role === "solo") return [];
  const file = shellWord(pathFrom(ctx.cwd, folder.script));
  return [
    `Figures: kata worksheet ${system} --for interviewer --out -${setFlags(overrides)}`,
    ...(role === "pair" ? [`Script:  tail -f ${file}   for the interviewer only`] : []),
  ];
}

/** What an event prints here; in a pair, the interviewer reads along in a file. */
function show(ctx: CliContext, { session, folder }: OpenSession, event: SessionEvent): string {
  const page = pageOf(ctx);
  const { role } = session.setup;
  const candidate = eventText(session, event, page);
  const interviewer = role === "solo" ? "" : interviewerText(session, event, page);
  if (role === "pair" && interviewer !== "") {
    try {
      appendLine(folder.script, `${clockText(event.at)} ${session.section.id}\n${interviewer}`);
    } catch (error) {
      throw cannotWrite(folder.script, error);
    }
    return candidate;
  }
  return [candidate, interviewer].filter((text) => text !== "").join("\n");
}

function stopped(ctx: CliContext, { session, folder }: OpenSession): string {
  const dir = shellWord(pathFrom(ctx.cwd, folder.dir));
  return `\nStopped at ${clockText(session.at)}; nothing is lost.\nResume:  kata interview --resume ${dir}\n`;
}

function writeReport({ session, folder }: OpenSession): void {
  const report = interviewReport(session, {
    before: readSheet(folder.beforeTwist),
    after: readSheet(folder.worksheet),
    file: "worksheet.md",
  });
  saveFile(folder.report, report);
}

function finished(ctx: CliContext, { session, folder }: OpenSession): string {
  return [
    "",
    `Done at ${clockText(session.at)}.`,
    `Report:  ${shellWord(pathFrom(ctx.cwd, folder.report))}`,
    "Rubric:  at the end of the report; fill it in now",
    `Grade:   ${gradeCommand(session, pathFrom(ctx.cwd, folder.worksheet))}`,
    `Answers: kata worksheet ${session.system.slug} --for answers${setFlags(session.overrides)}`,
    "",
  ].join("\n");
}
