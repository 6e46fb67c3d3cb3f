import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { guardOf } from "../../calculate/guard-of.ts";
import { lockOn, mayProtect } from "../../calculate/locks.ts";
import { isAlternative } from "../../model/branches.ts";
import {
  type Step,
  isDurableWrite,
  isOneMessage,
  stepNameOf,
  stepsBefore,
} from "../../model/design.ts";
import { isGuarded } from "../../model/guards.ts";
import { commitTogether, isRecordOfKeys } from "../../model/retry-keys.ts";
import { type Finding, gate } from "../check.ts";
import { canLose } from "./rival-writes.ts";

/** Whether a later contested write needs a guard of its own: none in its transaction or earlier in its request covers it. */
export function isUncovered(blueprint: Blueprint, route: Route, write: Step): boolean {
  const { steps } = route;
  if (!canLose(write) || write.isDelete === true) return false;
  const writes = steps.filter(({ verb }) => verb === "write");
  const isCopy =
    !isDurableWrite(write) && writes.some((it) => it.name === write.name && isDurableWrite(it));
  if (isCopy) return false;
  // A condition on one row does not protect what the server has read about another row.
  const isRead = steps.some(
    (it) => stepNameOf(it) === `read ${write.name}` && it.line <= write.line,
  );
  const ownGuard = write.attributes.guard;
  const reliesOnRead = ownGuard === "check" || (ownGuard === "transaction" && isRead);
  const covers = (step: Step): boolean => {
    const { guard } = step.attributes;
    if (commitTogether(step, write, writes) && (!reliesOnRead || guard === "unique")) return true;
    if (steps.indexOf(step) > steps.indexOf(write)) return false;
    // A unique key can span both rows, as with one open ride for each driver.
    if (guard === "unique" && step.attributes.key === undefined && !reliesOnRead) return true;
    const isLock = step.to.kind === "cache" || !blueprint.data(step.name).isListed;
    return step.name === write.name || guard === "owner" || (isLock && !isRecordOfKeys(step));
  };
  return !steps.some(
    (step) =>
      step !== write &&
      mayProtect(blueprint, route, step, write) &&
      !isAlternative(step, write) &&
      covers(step),
  );
}

/** Whether a lock, or an earlier guard on the same data, already decides the race for a write. */
export function hasEarlierGuard(blueprint: Blueprint, route: Route, write: Step): boolean {
  return stepsBefore(write, route.steps).some(
    (it) =>
      (it.attributes.guard === "lock" || it.name === write.name) &&
      mayProtect(blueprint, route, it, write),
  );
}

/**
 * Finds a competing request that bypasses the single writer or the separate lock on which a
 * write relies. The store enforces neither.
 */
export function bypassedGuard(blueprint: Blueprint, route: Route, write: Step): Finding[] {
  const { guard } = write.attributes;
  const lock = guardOf(blueprint, route, write).lock?.step;
  const hasSeparateLock = lock !== undefined && lock.to !== write.to;
  if (guard !== "owner" && !hasSeparateLock) return [];
  const box = hasSeparateLock ? lock.to : write.from;
  for (const { request: rival = "", task, steps } of blueprint.routes) {
    if (rival === route.request || !task?.races?.some(({ data }) => data === write.name)) continue;
    const isRival = steps.some(
      (it) => stepNameOf(it) === stepNameOf(write) && it.to === write.to && isGuarded(it),
    );
    if (!isRival || steps.some(({ from, to }) => from === box || to === box)) continue;
    const params = { request: route.request, rival, data: write.name, box: box.name };
    return [gate({ rule: "guard-bypassed", params }, write)];
  }
  return [];
}

/** Asks about `guard=atomic` after a separate read of the row. The read may be only a filter, so this is no failure. */
export function separateRead(blueprint: Blueprint, route: Route, write: Step): Finding[] {
  if (write.attributes.guard !== "atomic" || !canLose(write)) return [];
  const lock = lockOn(blueprint, route, write);
  if (lock !== undefined && lock.flaw === undefined) return [];
  const earlier = stepsBefore(write, route.steps).filter((it) => !isAlternative(it, write));
  const read = earlier.findLast(
    (it) =>
      stepNameOf(it) === `read ${write.name}` && it.to === write.to && it.parent === write.parent,
  );
  // A read has this guard only inside an atomic script.
  if (read === undefined || read.attributes.guard === "atomic" || isOneMessage(read, write))
    return [];
  const params = { data: write.name, box: write.to.name };
  return [{ ...gate({ rule: "atomic-in-two-steps", params }, write), isQuestion: true }];
}
