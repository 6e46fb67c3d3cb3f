import type { Context } from "../../model/context.ts";
import { closeRound } from "../../records/history/close-round.ts";
import type { Dated, MockEnd } from "../../records/history/rounds.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { mockStateFile } from "./mock-state-file.ts";
import { type OpenMock, readMock } from "./open-mock.ts";

export interface RoundResult extends Pick<
  MockEnd,
  | "points"
  | "minutes"
  | "hints"
  | "seed"
  | "level"
  | "firstPoints"
  | "kataVersion"
  | "isDrawn"
  | "isAbandoned"
  | "isScaling"
  | "isIncorrect"
> {
  /** One sentence each. */
  readonly facts: readonly string[];
  /** The follow-ups to ask before the interview is recorded. */
  readonly questions?: readonly string[];
  /** Our answer to each of those questions, in Markdown. */
  readonly workedAnswers?: readonly string[];
  /** The last sections of the report, in Markdown. */
  readonly debrief?: string;
}

/**
 * Ends the open interview and adds it to the history. Undefined if another process ended it first.
 * @param save writes the files that must exist before the interview is recorded
 */
export function recordMock(
  ctx: Context,
  { format, task, plannedMinutes, startedAt, folder }: OpenMock,
  result: RoundResult,
  save: () => void = () => {},
): Dated<MockEnd> | undefined {
  const workspace = findWorkspace(ctx.cwd);
  const {
    facts: _facts,
    questions: _questions,
    workedAnswers: _workedAnswers,
    debrief: _debrief,
    ...score
  } = result;
  const end = { kata: task, at: ctx.now().toISOString(), format, plannedMinutes, ...score };
  const isFirst = closeRound(ctx, {
    stateFile: mockStateFile(workspace),
    isStillOpen: () => readMock(workspace)?.startedAt === startedAt,
    save,
    event: { event: "mock", ...end, folder },
  });
  return isFirst ? end : undefined;
}
