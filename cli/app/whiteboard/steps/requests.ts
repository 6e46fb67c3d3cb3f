import {
  type Diagram,
  readSheet,
  requestGoals,
  scopeOf,
  withFigures,
  withPrompts,
} from "../../../../graders/designs/index.ts";
import { type Session, toldAssumptions } from "../../../../graders/rounds/index.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

/** Word limit for the summary of a request above the dock. */
const GIST_WORDS = 32;

/** The requests, core ones first, and then the jobs. */
export function orderedDiagrams({ board, subject }: Whiteboard): Diagram[] {
  const rank = ({ id, isJob }: Diagram): number =>
    isJob ? 2 : subject?.task.coreRequests?.includes(id) === false ? 1 : 0;
  return board.diagrams.toSorted((a, b) => rank(a) - rank(b));
}

/** The requests that a pass needs. */
export function coreRequests(whiteboard: Whiteboard): Diagram[] {
  return orderedDiagrams(whiteboard).filter(
    ({ id, isJob }) => !isJob && !whiteboard.optional.includes(id),
  );
}

export function untracedRequests(whiteboard: Whiteboard): Diagram[] {
  return coreRequests(whiteboard).filter(({ steps }) => steps.length === 0);
}

export function labelOf({ subject }: Whiteboard, { id, name }: Diagram): string {
  const label = subject?.task.requests[id]?.label ?? name;
  return label.charAt(0).toUpperCase() + label.slice(1);
}

/**
 * A request's description in Markdown, with numbers from the user's assumptions. A mock interview shows only the
 * numbers that the candidate has asked for.
 */
export function taskOf(
  { subject }: Whiteboard,
  { id }: Diagram,
  round?: Session,
): string | undefined {
  const task = subject?.task.requests[id]?.task;
  if (task === undefined) return undefined;
  const shown = round ? withPrompts(task, subject.system, toldAssumptions(round)) : task;
  return withFigures(shown, subject.system, subject.amounts);
}

/** The first sentences of a request's description, up to `GIST_WORDS` words, but always at least one sentence. */
export function gistOf(task: string): string {
  const [first = "", ...others] = task.split(/(?<=[.?]) (?=[A-Z])/);
  let gist = first;
  for (const sentence of others) {
    if (`${gist} ${sentence}`.split(" ").length > GIST_WORDS) break;
    gist += ` ${sentence}`;
  }
  return gist;
}

/** A request's rate and latency limit. Empty in a mock interview, where the candidate has to ask for them. */
export function goalsOf({ subject, sheet, ui }: Whiteboard, { id }: Diagram): string[] {
  if (ui.isRunLocked) return [];
  const { worksheet } = readSheet(sheet.text);
  const asked = scopeOf(subject.system, worksheet).map((estimate) => estimate.id);
  const unanswered = asked.filter((estimate) => !worksheet.rows.get(estimate)?.answer);
  return requestGoals(subject.system, subject.amounts, id, unanswered);
}
