import type { RowLock } from "../../model/statement.ts";
import { Blocked, Rejected, type Context } from "./context.ts";
import { withItem } from "./order.ts";
import { anyVersionOf, type LockMode, type StoredRow } from "./state.ts";

export type Lock = Pick<RowLock, "mode" | "ifLocked">;

export const WRITE_LOCK: Lock = { mode: "update", ifLocked: "wait" };

export function holdsLock({ owner, sharers }: StoredRow, session: string): boolean {
  return owner === session || sharers?.includes(session) === true;
}

/** The sessions that a lock would wait for. A session that already has a lock on the row skips the queue. */
export function blockersOf({ session }: Context, stored: StoredRow, mode: LockMode): string[] {
  const { owner, sharers = [], queue = [] } = stored;
  const place = holdsLock(stored, session) ? 0 : queue.findIndex((it) => it.session === session);
  const ahead = (place < 0 ? queue : queue.slice(0, place))
    .filter((it) => mode === "update" || it.mode === "update")
    .map((it) => it.session);
  const holders = [...(owner === undefined ? [] : [owner]), ...(mode === "update" ? sharers : [])];
  return (holders.length > 0 ? holders : ahead).filter((it) => it !== session);
}

/** Locks a row until the transaction ends. Returns false if `SKIP LOCKED` leaves it out. */
export function lockRow(context: Context, stored: StoredRow, { mode, ifLocked }: Lock): boolean {
  const { session } = context;
  const blockers = blockersOf(context, stored, mode);
  const label = (): string => JSON.stringify(anyVersionOf(stored));
  if (ifLocked === "skip" && isPassed(context, label(), blockers.length > 0)) return false;
  if (blockers.length > 0) {
    if (ifLocked === "fail") throw new Rejected("locked");
    if (context.isMysql && !isQueued(stored, session))
      stored.queue = [...(stored.queue ?? []), { session, mode }];
    throw new Blocked(blockers);
  }
  if (mode === "update") {
    unlockRow(stored, session);
    stored.owner = session;
  } else if (stored.owner !== session) stored.sharers = withItem(stored.sharers, session);
  leaveQueue(stored, session);
  return true;
}

export function unlockRow(stored: StoredRow, session: string): void {
  if (stored.owner === session) stored.owner = undefined;
  stored.sharers = stored.sharers?.filter((it) => it !== session);
}

export function isQueued({ queue }: StoredRow, session: string): boolean {
  return queue?.some((it) => it.session === session) === true;
}

export function leaveQueue(stored: StoredRow, session: string): void {
  stored.queue = stored.queue?.filter((it) => it.session !== session);
}

/** Whether the statement leaves a row out: now, or because it did so before it waited. */
export function isPassed({ progress }: Context, label: string, isPassedNow: boolean): boolean {
  if (progress.passed.includes(label)) return true;
  if (isPassedNow) progress.passed.push(label);
  return isPassedNow;
}
