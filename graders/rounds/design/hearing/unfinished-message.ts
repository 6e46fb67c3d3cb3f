import type { Session } from "../session.ts";
import { hasOpenBracket } from "./passages.ts";

const MAX_LINES = 60;
/** `CREATE TABLE users (` or `users {`, as the first of several lines. */
const OPENS_BLOCK = /\S ?[({]$|^(?:create table )?\w+ ?\(.*,$/i;

/**
 * The last lines of the candidate, if they open a table or a body and have not closed it yet.
 * A terminal hands over a pasted table one line at a time.
 */
export function unfinishedMessage({ events }: Session): string | undefined {
  const since = events.findLastIndex(({ kind }) => kind !== "note");
  const lines = events.slice(since + 1).flatMap((it) => (it.kind === "note" ? it.text : []));
  const isOpen = OPENS_BLOCK.test(lines[0] ?? "") && hasOpenBracket(lines.join("\n"));
  return isOpen && lines.length < MAX_LINES ? lines.join("\n") : undefined;
}
