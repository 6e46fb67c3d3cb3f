import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { isAfterFailure, isAlternative } from "../../model/branches.ts";
import { consumerOf, isDurableWrite, isOneMessage, type Step } from "../../model/design.ts";
import {
  changes,
  contradicts,
  isSameTable,
  valuesSetBy,
  valuesTestedBy,
} from "../../model/own-values.ts";
import { goesOn } from "../../model/retry-keys.ts";
import { rowTestsOf } from "../../model/row-tests.ts";
import type { Expr } from "../../model/statement.ts";
import type { ColumnValue } from "../../problem/column-values.ts";
import type { Message } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";
import { ask } from "../ask.ts";
import { type Finding, gate } from "../check.ts";
import { crashHeadline } from "../headline.ts";
import { defineMessage } from "../rule.ts";
import { sharesTransaction } from "./dual-writes.ts";

interface StuckRow extends ColumnValue {
  readonly request: string;
  readonly data: string;
  /** The data that the request writes next. */
  readonly other: string;
}

export const STUCK_ROW_MESSAGES = {
  "row-stuck": defineMessage({
    skill: "queues",
    word: (p: StuckRow): Message => ({
      what: `If the server crashes after ${theRequest(p.request)} has set \`${p.column}\` to \`${p.value}\` in \`${p.data}\`, and before it writes \`${p.other}\`, the row stays \`${p.value}\` forever.`,
      why: `A retry fails the condition of the first write. No job looks for such a row, and there is nothing in \`${p.other}\` to lead to it.`,
      hint: `Put both writes into one transaction, or let a job look for the rows that have been \`${p.value}\` for too long.`,
      lesson: "atomicity",
    }),
    headline: (p, step) => crashHeadline(step, `A row of \`${p.data}\` stays \`${p.value}\`.`),
    examples: [
      { request: "buy", data: "seats", column: "status", value: "paying", other: "bookings" },
    ],
  }),
};

/**
 * Finds a row that a crash leaves in an intermediate status, before the request has stored the row by which a job
 * would find it. Only the request's first durable write can be the sole trace of its work.
 */
export function stuckRow(blueprint: Blueprint, route: Route): Finding[] {
  const { request, task, steps } = route;
  if (request === undefined || task?.isInternal !== false) return [];
  const [first, ...others] = steps.filter((it) => isDurableWrite(it) && it.branch !== "rare");
  if (first === undefined || !stopsRetry(first)) return [];
  const later = others.filter((it) => !isAlternative(it, first) && !isAfterFailure(it, steps));
  const [next] = later;
  if (next?.verb !== "write" || isSameTable(next, first) || isOneMessage(next, first)) return [];
  const status = valuesSetBy(first).find(
    (value) =>
      contradicts(valuesTestedBy(first), value) &&
      later.some((it) => isSameTable(it, first) && contradicts(valuesSetBy(it), value)),
  );
  if (status === undefined) return [];
  const isShared = sharesTransaction(steps, first, next);
  if (isShared === true || isPickedUp(blueprint, route, first, next, status)) return [];
  // A statement outside a transaction commits by itself.
  if (isShared === undefined && next.code === undefined) return [ask(next, "commit")];
  const params = { request, data: first.name, ...status, other: next.name };
  return [gate({ rule: "row-stuck", params }, next)];
}

/** Whether a write's condition ends a retry, and neither a TTL nor a redelivery makes up for that. */
function stopsRetry(write: Step): boolean {
  const { ttl = "forever" } = write.attributes;
  return ttl === "forever" && !goesOn(write) && consumerOf(write) === undefined;
}

/** Whether any step may still get to the row that `first` has left with this status, although `next` never ran. */
function isPickedUp(
  { routes, steps: all }: Blueprint,
  own: Route,
  first: Step,
  next: Step,
  status: ColumnValue,
): boolean {
  if (own.steps.some(({ outboxOf, parent }) => outboxOf === first.to && parent === first))
    return true;
  const ownSteps = new Set(own.steps);
  const isStoredEarlier =
    next.attributes.mode !== "insert" &&
    all.some((it) => it.verb === "write" && isSameTable(it, next) && it.line < first.line);
  const mayMatch = (step: Step): boolean => isSameTable(step, first) && !skips(step, status);
  return routes.some(({ task, steps }) => {
    const isJob = task?.isInternal !== false;
    let hasRow = false;
    let hasNoWork = false;
    for (const step of steps.filter((it) => !ownSteps.has(it))) {
      hasNoWork &&= !(mayMatch(step) && searchesByAge(step));
      if (hasNoWork) continue;
      if (step.verb === "write" && mayMatch(step) && mayChange(step, status)) return true;
      if (step.verb !== "read" || !isJob) continue;
      hasRow ||= mayMatch(step);
      // Until its next search, this job works on the rows that it has found, and the crash has left none.
      hasNoWork = isSameTable(step, next) && !isStoredEarlier && !hasRow;
    }
    return false;
  });
}

/** Whether a step finds its rows by constants and a range alone, as in `status = 'paying' AND heldUntil < now()`. */
function searchesByAge({ statement }: Step): boolean {
  if (statement?.kind !== "access") return false;
  const { equalities, others } = rowTestsOf(statement);
  return (
    equalities.every(({ value }) => value.kind === "const") &&
    others.length > 0 &&
    others.every((it) => it.kind === "op" && ["<", "<=", ">", ">="].includes(it.op))
  );
}

/** Whether a step's condition is false for every row with this status. */
function skips(step: Step, status: ColumnValue): boolean {
  const test = step.statement?.kind === "access" ? step.statement.condition?.expr : undefined;
  return (
    contradicts(valuesTestedBy(step), status) || (test !== undefined && excludes(test, status))
  );
}

function excludes(test: Expr, status: ColumnValue): boolean {
  if (test.kind !== "op") return false;
  if (test.op === "and") return test.args.some((it) => excludes(it, status));
  if (test.op === "or") return test.args.every((it) => excludes(it, status));
  const [column, ...values] = test.args;
  if ((test.op !== "=" && test.op !== "in") || column?.kind !== "column") return false;
  return values.every(
    (it) =>
      it.kind === "const" &&
      contradicts([{ column: column.name, value: String(it.value) }], status),
  );
}

/** A write that states no values may set any. */
function mayChange(write: Step, status: ColumnValue): boolean {
  return changes(write, status) || !("set" in write.attributes);
}
