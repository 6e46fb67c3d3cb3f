import { join } from "node:path";
import { isMissingOrEmpty } from "../../../../graders/files/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import { interviewFolder, type OpenMock, startMock } from "../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../context.ts";
import { type InterviewOptions, openSession, type OpenSession } from "./open-session.ts";
import { createRoundFiles } from "./round-files.ts";

/**
 * Opens a design round, with its blank sheet and its log. A wrong option leaves no round open.
 * @throws KataError `no-task`, `unknown-system`, `bad-option`
 */
export async function beginDesignRound(
  ctx: CliContext,
  options: InterviewOptions,
): Promise<{ readonly mock: OpenMock; readonly interview: OpenSession }> {
  const workspace = findWorkspace(ctx.cwd);
  const opened = await openSession(ctx, workspace, options);
  const { system: task, level, minutes: plannedMinutes } = opened.session.setup;
  const mock = startMock(ctx, { format: "design", task, plannedMinutes, level });
  const interview = { ...opened, folder: interviewFolder(join(workspace, mock.folder)) };
  await createRoundFiles(ctx, interview);
  return { mock, interview };
}

/** The interview of an open round. If its log was never written, it begins now, with these options. */
export async function resumeDesignRound(
  ctx: CliContext,
  { task, plannedMinutes, level, folder }: OpenMock,
  options: Omit<InterviewOptions, "resume" | "minutes">,
): Promise<OpenSession> {
  const workspace = findWorkspace(ctx.cwd);
  const files = interviewFolder(join(workspace, folder));
  if (!isMissingOrEmpty(files.log)) return await openSession(ctx, workspace, { resume: files.dir });
  const opened = await openSession(ctx, workspace, {
    ...options,
    system: task,
    minutes: plannedMinutes,
    level: level ?? options.level,
  });
  const interview = { ...opened, folder: files };
  await createRoundFiles(ctx, interview);
  return interview;
}
