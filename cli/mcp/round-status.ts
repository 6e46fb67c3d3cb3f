import { keyEstimates, readBoard } from "../../graders/designs/index.ts";
import { clockText, scopeRequests, type Session, titleOf } from "../../graders/rounds/index.ts";
import type { Round } from "./round.ts";

const MINUTE_MS = 60_000;

/** The clock, and the section that the schedule has reached. */
export function clockLine(session: Session): string {
  const {
    at,
    totalMs,
    isPaused,
    isAskingSetup,
    events: [started],
  } = session;
  const clock = `Clock: ${clockText(at)} of ${clockText(totalMs)}`;
  if (isPaused) return `${clock}, paused until the candidate speaks.`;
  if (isAskingSetup) return `${clock}, stopped for a question about a name or a starting row.`;
  let endMs = 0;
  const plan = started?.kind === "started" ? started.plan : [];
  const due = plan.find(({ minutes }) => at < (endMs += minutes * MINUTE_MS));
  return due === undefined
    ? `${clock}. Time is up: draw what was said, then call finish_round.`
    : `${clock}. The schedule has reached "${titleOf(due.id)}".`;
}

/** Lists the parts that are required to pass and are still blank. */
export function blankLine({ session: { system }, sheet }: Round): string {
  const coreRequests = scopeRequests(system);
  const traced = readBoard(sheet.text).diagrams.filter(({ steps }) => steps.length > 0);
  const blanks = [
    ...keyEstimates(system)
      .filter(sheet.isBlank)
      .map((id) => `estimate ${id}`),
    ...["dataModel", "api"].filter(sheet.isBlank),
    ...coreRequests.filter((id) => !traced.some((it) => it.id === id)).map((id) => `request ${id}`),
  ];
  return blanks.length === 0 ? "" : `Still blank: ${blanks.join(", ")}.`;
}
