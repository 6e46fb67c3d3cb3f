import {
  actionName,
  actionText,
  changedDetails,
  hasNewTarget,
  isAnswerLine,
  type PartDifference,
  partDifferences,
  type RequestDifference,
  type SheetReader,
  type StepDifference,
  stepDifferences,
  type Subject,
  unescaped,
} from "../../../../graders/designs/index.ts";
import { firstFieldOf } from "../state/graded-parts.ts";
import { dialectOf } from "../text/dialect.ts";
import { isOfNewTable, partText } from "./part-words.ts";

export interface ChangeLine {
  readonly state: StepDifference["state"];
  readonly text: string;
  /** The box that makes the step. */
  readonly caller?: string;
  /** Where a new step goes, if the line above does not show that. */
  readonly position?: string | undefined;
  /** The step's new note. */
  readonly note?: string | undefined;
}

/** The changes to one request or job, or those to the boxes and tables. */
export interface ChangeGroup {
  readonly request?: { readonly id: string; readonly label: string };
  readonly lines: readonly ChangeLine[];
}

export function readerOf(subject: Subject): SheetReader {
  return { subject, dialect: dialectOf(subject.task) };
}

/** The difference between two sheets, in the editor's words. A changed step says only what has changed. */
export function changeLines(subject: Subject, before: string, after: string): ChangeGroup[] {
  const parts = partDifferences(dialectOf(subject.task), before, after);
  const lines = [...partLines(parts), ...apiLines(before, after)];
  return [...(lines.length > 0 ? [{ lines }] : []), ...requestLines(subject, before, after)];
}

export function requestLines(subject: Subject, before: string, after: string): ChangeGroup[] {
  return stepDifferences(readerOf(subject), before, after).flatMap((request) => {
    const lines = request.steps.flatMap((it) => stepLine(it, request) ?? []);
    const label = requestLabel(subject, request);
    return lines.length === 0 ? [] : { request: { id: request.diagram.id, label }, lines };
  });
}

export function requestLabel({ task }: Subject, { diagram, state }: RequestDifference): string {
  const { id, name, isJob, steps } = diagram;
  if (isJob) return `${state === "new" ? "A" : "The"} background job in ${steps[0]?.from}`;
  const label = task.requests[id]?.label ?? name;
  return label.charAt(0).toUpperCase() + label.slice(1);
}

/** Where a new or moved step goes. Undefined for a reply, and for a step that follows another listed step. */
export function positionOf(
  { action, previous }: StepDifference,
  { state, steps }: RequestDifference,
): string | undefined {
  const isListed = steps.some((it) => it.action === previous && it.state === "new");
  if (state === "new" || isListed || action.place.at.isReply) return undefined;
  return previous ? `after “${actionName(previous)}”` : "as the first step";
}

/** A new table's line lists its columns. */
export function partLines(parts: readonly PartDifference[]): ChangeLine[] {
  const listed = parts.filter((it) => it.kind !== "column" || !isOfNewTable(it, parts));
  return listed.map((part) => {
    const columns = parts.flatMap((it) =>
      it.kind === "column" && !it.isRemoved && part.kind === "table" && it.table === part.table
        ? it.column
        : [],
    );
    const text = partText(part) + (columns.length > 0 ? `, with ${columns.join(", ")}` : "");
    return {
      state: part.kind === "setting" ? "changed" : part.isRemoved ? "removed" : "new",
      text,
    };
  });
}

function stepLine(difference: StepDifference, request: RequestDifference): ChangeLine | undefined {
  const { state, action, was } = difference;
  const { from: caller, to } = action.place.at;
  if (state === "removed") return { state, caller, text: actionText(action) };
  const note = action.note !== "" && action.note !== was?.note ? unescaped(action.note) : undefined;
  const { added, dropped } = changedDetails(difference);
  const details = added.map(({ text }) => text);
  if (was === undefined) {
    const text = [actionText(action), ...details].join(", ");
    return { state, caller, text, note, position: positionOf(difference, request) };
  }
  const changes = [
    was.own?.verb !== action.own?.verb && `instead of ${was.own?.verb}`,
    hasNewTarget(difference) &&
      `${action.own?.part.data ? "in" : "now to"} ${to === caller ? "its memory" : to}`,
    was.place.at.from !== caller && `by ${caller}`,
    state === "moved" && `moved ${positionOf(difference, { ...request, steps: [] }) ?? ""}`.trim(),
    ...details,
    ...dropped.map(({ text }) => `no longer “${text}”`),
  ].filter(Boolean);
  if (changes.length === 0)
    return note ? { state, caller, text: actionName(action), note } : undefined;
  const name = actionName(action.own?.part.data ? action : was);
  return { state, caller, text: `${name}: ${changes.join(", ")}`, note };
}

function apiLines(before: string, after: string): ChangeLine[] {
  const linesIn = (sheet: string): string[] =>
    (firstFieldOf(sheet, "api")?.raw.split("\n") ?? []).filter(
      (it) => it !== "" && !isAnswerLine(it),
    );
  const [old, now] = [linesIn(before), linesIn(after)];
  return [
    ...old.filter((it) => !now.includes(it)).map((text) => ({ state: "removed", text }) as const),
    ...now.filter((it) => !old.includes(it)).map((text) => ({ state: "new", text }) as const),
  ];
}
