import { join, resolve } from "node:path";
import { pathFrom, shellWord } from "../../../../../graders/files/index.ts";
import { KataError, plural, withoutControls } from "../../../../../graders/model/index.ts";
import { findWorkspace, mocksOf, readRecords } from "../../../../../graders/records/index.ts";
import type { DiscussionQuestion } from "../../../../../graders/rounds/index.ts";
import type { Debrief } from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { renderMarkdown } from "../../../../ui/text/markdown.ts";
import { createStyle } from "../../../../ui/text/style.ts";
import {
  debriefMarkdown,
  resultMarkdown,
  workMarkdown,
} from "../../../../workspace/rounds/design/debrief-markdown.ts";
import { openSession, type OpenSession } from "../../../../workspace/rounds/design/open-session.ts";
import { rateAnswer } from "../../../../workspace/rounds/design/rate-answer.ts";
import { ratedDebrief, readReport } from "../../../../workspace/rounds/design/read-report.ts";
import { type LineSource, readLines } from "../../../io/line-source.ts";
import { ask } from "../../../io/prompt.ts";
import { paragraph } from "../short-drills/dialogue.ts";
import { tickPoints } from "../short-drills/tick-points.ts";

/**
 * Opens a finished design interview: the one in `path`, or else the latest.
 * @throws KataError `no-report`, `session-unreadable`
 */
export async function openEndedRound(ctx: CliContext, path?: string): Promise<OpenSession> {
  const workspace = findWorkspace(ctx.cwd);
  const ended = mocksOf(readRecords(ctx)).flatMap(({ format, folder }) =>
    format === "design" && folder !== undefined ? join(workspace, folder) : [],
  );
  const dir = path === undefined ? ended.at(-1) : resolve(ctx.cwd, path);
  if (dir === undefined)
    throw new KataError("no-report", { why: "you have not finished a design interview yet" });
  const open = await openSession(ctx, workspace, { resume: dir });
  // Refuses an unfinished interview, because the report's model answers would give away the rest of it.
  if (!open.session.isDone && !ended.includes(open.folder.dir))
    throw new KataError("no-report", { why: "this interview has not ended" });
  return open;
}

/** The debrief for `--json`. It omits `details`, which is only prose and is in the report file. */
export function debriefJson(ctx: CliContext, open: OpenSession): Omit<Debrief, "details"> {
  const { details: _, ...page } = ratedDebrief(ctx, open, readReport(ctx, open));
  return page;
}

/** Prints the first page of a mock interview's report. In a terminal, it then offers to rate the spoken answers. */
export async function showDebrief(ctx: CliContext, open: OpenSession): Promise<void> {
  const print = (parts: readonly string[]): void =>
    void ctx.stdout.write(`\n${renderMarkdown(parts.join("\n\n"), ctx)}\n`);
  const earned = readReport(ctx, open);
  const debrief = ratedDebrief(ctx, open, earned);
  const { length } = debrief.discussion;
  print(earned.written ? [withoutControls(earned.written.page)] : debriefMarkdown(debrief));
  if (length > 0 && ctx.isTty && process.stdin.isTTY) {
    const lines = readLines(process.stdin, process.stdout);
    const hasRated = await rateAnswers(ctx, open, debrief, lines).finally(() => lines.close());
    const updated = hasRated ? ratedDebrief(ctx, open, earned) : undefined;
    if (updated !== undefined) print([...resultMarkdown(updated), ...workMarkdown(updated)]);
  }
  const { dir, report, worksheet } = open.folder;
  ctx.stdout.write(`Report:  ${pathFrom(ctx.cwd, report)}\n`);
  ctx.stdout.write(
    `Review:  kata worksheet ${shellWord(pathFrom(ctx.cwd, worksheet))} --for reviewer\n`,
  );
  if (length > 0)
    ctx.stdout.write(`Rate:    kata mock --report ${shellWord(pathFrom(ctx.cwd, dir))}\n`);
}

/** @returns whether any rating was saved */
async function rateAnswers(
  ctx: CliContext,
  open: OpenSession,
  { discussion }: Debrief,
  lines: LineSource,
): Promise<boolean> {
  const { length } = discussion;
  const offer = `Compare your ${plural(length, "answer")} to ${length} discussion ${plural(length, "question")} with ours now? Enter starts, and q leaves it for later.`;
  const reply = await ask(ctx, lines, paragraph(ctx, offer));
  if (reply === undefined || /^no?$/i.test(reply)) return false;
  let hasRated = false;
  for (const [at, question] of discussion.entries()) {
    ctx.stdout.write(questionText(ctx, question, `${at + 1} of ${length}`));
    const made = await tickPoints(ctx, lines, question, { maySkip: true });
    if (made === undefined) break;
    if (made === "skipped") continue;
    rateAnswer(ctx, open, question.id, made);
    hasRated = true;
  }
  return hasRated;
}

function questionText(ctx: CliContext, question: DiscussionQuestion, place: string): string {
  const { bold, dim } = createStyle(ctx.color);
  const { replies, made } = question;
  const said =
    replies.length === 0 ? ["You typed nothing. If you answered aloud, rate that."] : replies;
  const ticks = made?.map((at) => at + 1).join(" ") || "none";
  return `\n${[
    dim(made === undefined ? place : `${place}. Self-rated before: ${ticks}`),
    `${bold(paragraph(ctx, question.ask))}\n`,
    bold("Your answer"),
    ...said.map((reply) => paragraph(ctx, reply, "  ")),
  ].join("\n")}\n\n`;
}
