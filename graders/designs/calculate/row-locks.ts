import { consumerOf, type Hop, isBatched, isLocal, stepsBefore } from "../design/design.ts";
import { isInForce } from "../task/editions/editions.ts";
import { COSTLY_READS, TIMED_WORK } from "../task/editions/task-in-edition.ts";
import type { Blueprint, Route } from "./blueprint.ts";
import { type HotKey, hotStepsOf } from "./hot-keys.ts";
import { openSeconds } from "./provider-wait.ts";

/** How long a request holds a row lock. */
export interface RowLock {
  readonly seconds: number;
  /** The longest of the calls that it waits for meanwhile, apart from those to the row's own store. */
  readonly slowest: Hop | undefined;
}

/**
 * The lock on the row of a write, if the steps show that it spans several calls: from a locking read
 * to the write, and on to the last write of the same transaction.
 */
export function rowLockOf(blueprint: Blueprint, { hops }: Route, write: Hop): RowLock | undefined {
  const own = hops.filter(
    (hop) =>
      hop.from === write.from && hop.branch !== "rare" && consumerOf(hop) === consumerOf(write),
  );
  const [first, last] = [lockingRead(own, write) ?? write, lastInTransaction(own, write)];
  if (first.line === last.line) return undefined;
  const between = hops.slice(hops.indexOf(first) + 1, hops.indexOf(last));
  const awaited = new Set<Hop>();
  let seconds = write.to.capacity.latencyMs / 1_000;
  let slowest = { hop: undefined as Hop | undefined, seconds: 0 };
  for (const hop of between) {
    const isOnTheWay = own.includes(hop) || (hop.parent !== undefined && awaited.has(hop.parent));
    if (!isOnTheWay || hop.isHandOff || hop.branch !== "always" || hop.to === write.to) continue;
    awaited.add(hop);
    const wait = secondsFor(blueprint, hop);
    // Parallel calls overlap, so only the slowest step counts in full.
    seconds += hop.lanes.length > write.lanes.length ? Math.max(0, wait - slowest.seconds) : wait;
    if (wait > slowest.seconds) slowest = { hop, seconds: wait };
  }
  return { seconds, slowest: slowest.hop };
}

/** The requests a second that take turns at a hot row. If no step refuses any before a locking read, that is all attempts. */
export function rateAtRow(
  blueprint: Blueprint,
  { hops }: Route,
  hop: Hop,
  { rate, attempts }: HotKey,
): number {
  const read = lockingRead(hops, hop);
  if (attempts === undefined || read === undefined || !isInForce(TIMED_WORK, blueprint.edition))
    return blueprint.value(rate);
  const mayRefuse = ({ verb, name, to, attributes }: Hop): boolean =>
    (verb === "read" || verb === "write") &&
    attributes.guard !== "lock" &&
    (blueprint.data(name).isListed || to.capacity.isDurable !== true);
  return blueprint.value(stepsBefore(read, hops).some(mayRefuse) ? rate : attempts);
}

/** The reads that lock a hot row in every request, and so take turns as writes do. A hot write counts its own lock. */
export function hotLockingReads(blueprint: Blueprint, { hops }: Route, hotKey: HotKey): Hop[] {
  if (!isInForce(COSTLY_READS, blueprint.edition)) return [];
  const [, data] = hotKey.step.split(" ");
  const hotSteps = hotStepsOf(blueprint, hotKey);
  return hops.filter((hop) => {
    const { verb, name, to, branch, attributes } = hop;
    if (verb !== "read" || name !== data || attributes.guard !== "lock") return false;
    if (isLocal(hop) || isBatched(hop) || (branch !== "always" && !hotSteps.includes(hop)))
      return false;
    return !hotSteps.some((it) => it.verb === "write" && it.to === to);
  });
}

/** The read that takes the lock. If only the write names a lock, a read counts only directly before it. */
function lockingRead(own: readonly Hop[], write: Hop): Hop | undefined {
  const earlier = own.slice(0, own.indexOf(write));
  const isOfRow = ({ verb, to, name }: Hop): boolean =>
    verb === "read" && to === write.to && name === write.name;
  const stated = earlier.findLast((hop) => isOfRow(hop) && hop.attributes.guard === "lock");
  if (stated === undefined)
    return write.attributes.guard === "lock" ? earlier.slice(-1).find(isOfRow) : undefined;
  // An earlier write of the row may have ended that lock.
  const since = earlier.slice(earlier.indexOf(stated) + 1);
  return since.some(({ to, name }) => to === write.to && name === write.name) ? undefined : stated;
}

function lastInTransaction(own: readonly Hop[], write: Hop): Hop {
  let last = write;
  for (const hop of own.slice(own.indexOf(write) + 1)) {
    if (hop.verb !== "write" || hop.to !== write.to) continue;
    const isJoined = own.some((it) => it.line === hop.line && it.attributes.commit === "together");
    if (hop.line !== last.line && !isJoined) break;
    last = hop;
  }
  return last;
}

function secondsFor(blueprint: Blueprint, hop: Hop): number {
  if (hop.verb === "call") return openSeconds(blueprint, hop, {});
  if (hop.verb === "work") return blueprint.value(blueprint.task.work[hop.name]?.takes ?? "0");
  return hop.from === hop.to ? 0 : hop.to.capacity.latencyMs / 1_000;
}
