import type { Isolation, Transaction, TransactionControl } from "../../model/statement.ts";
import type { Call } from "../../syntax/drawing/call.ts";
import type { ReadLabel } from "../../syntax/drawing/read-labels.ts";
import type { Frame } from "../../syntax/drawing/read-sequence.ts";
import { statusesIn } from "../../syntax/drawing/statuses-in.ts";
import type { LabeledCall } from "./timed-calls.ts";

/** A statement's place in a diagram: its call, and its index in that call's label. */
interface Place {
  readonly call: Call;
  readonly index: number;
}

type Control = TransactionControl & Place;

const ISOLATION = /\b(?:read (?:un)?committed|repeatable read|serializable)\b/;

/** Gives each step the transaction that it runs in: between `BEGIN` and `COMMIT`, or in a `critical transaction` block. */
export function inTransactions(
  labeled: readonly LabeledCall[],
  labels: ReadonlyMap<Call, ReadLabel>,
): LabeledCall[] {
  const controls = controlsIn(labeled, labels);
  return labeled.map((read) => {
    const { call } = read;
    const own = controls.filter((it) => it.call.from === call.from && it.call.to === call.to);
    const hasBegin = own.some(({ action }) => action === "begin");
    const steps = read.steps?.map((step) => {
      const place = { call, index: step.part };
      const transaction = hasBegin
        ? (openAt(place, own) ?? ofBlock(call))
        : (ofBlock(call) ?? impliedAt(place, own));
      if (transaction === undefined) return step;
      const isLate = repliesBeforeCommit(place, own, labeled);
      return {
        ...step,
        transaction: isLate ? { ...transaction, isCommittedLate: true } : transaction,
      };
    });
    return { ...read, steps };
  });
}

/**
 * Whether a reply to a client stands between a step and its `COMMIT`, in no block that the `COMMIT` is outside of. An
 * error does not count, since it promises nothing.
 */
function repliesBeforeCommit(
  step: Place,
  controls: readonly Control[],
  labeled: readonly LabeledCall[],
): boolean {
  const next = controls.find((it) => ["begin", "commit"].includes(it.action) && isBefore(step, it));
  if (next?.action !== "commit") return false;
  const commit = next.call;
  return labeled.some(
    ({ call: { line, to, arrow, frames, text } }) =>
      to.kind === "client" &&
      arrow === "dotted" &&
      line > step.call.line &&
      line < commit.line &&
      !isError(text) &&
      frames.every((frame) => commit.frames.some((it) => isSameBranch(it, frame))),
  );
}

function isError(reply: string): boolean {
  const statuses = statusesIn(reply);
  return statuses.length > 0 && statuses.every((it) => it >= 400);
}

/** Finds the line of a `ROLLBACK` that undoes a transaction's writes on every run. */
export function certainRollback(
  labeled: readonly LabeledCall[],
  labels: ReadonlyMap<Call, ReadLabel>,
): number | undefined {
  const controls = controlsIn(labeled, labels);
  const rollbacks = controls.filter(({ action }) => action === "rollback");
  // A comment or further words may give a condition: `ROLLBACK // if the seat is taken`.
  const bare = rollbacks.filter(({ call }) => /^\w+(?:#59;|;)?$/.test(call.text));
  const branchesOf = (calls: readonly Call[], block: number): number =>
    new Set(
      calls.flatMap(({ frames }) =>
        frames.filter((it) => it.block === block).map((it) => it.branch),
      ),
    ).size;
  const last = bare.findLast(({ call }) => {
    const own = controls.filter((it) => it.call.from === call.from && it.call.to === call.to);
    const begin = own.findLast((it) => it.action === "begin" && it.call.line < call.line);
    const later = own.filter((it) => it.call.line > (begin?.call.line ?? Infinity));
    const next = later.find(({ action }) => action === "begin" || action === "commit");
    const writes = labeled
      .flatMap(({ steps = [] }) => steps)
      .filter((it) => it.operation !== "read" && it.transaction?.line === begin?.call.line);
    if (begin === undefined || next?.action === "commit" || writes.length === 0) return false;
    const [frame, inner] = call.frames.slice(begin.call.frames.length);
    if (frame === undefined || inner !== undefined) return frame === undefined;
    const count = branchesOf(
      labeled.map((it) => it.call),
      frame.block,
    );
    return (
      frame.keyword === "alt" &&
      count > 1 &&
      branchesOf(
        bare.map((it) => it.call),
        frame.block,
      ) === count
    );
  });
  return last?.call.line;
}

function controlsIn(
  labeled: readonly LabeledCall[],
  labels: ReadonlyMap<Call, ReadLabel>,
): Control[] {
  return labeled.flatMap(({ call }) =>
    (labels.get(call)?.reading.controls ?? []).map((control) => ({ ...control, call })),
  );
}

/** @param controls the statements of the step's own connection */
function openAt(step: Place, controls: readonly Control[]): Transaction | undefined {
  const earlier = controls.filter(
    (it) => isBefore(it, step) && !isInOtherBranch(it.call, step.call),
  );
  const at = earlier.findLastIndex(({ action }) => action === "begin");
  const begin = earlier[at];
  if (begin === undefined || earlier.slice(at).some((it) => ends(it, step, controls)))
    return undefined;
  // MySQL takes `SET TRANSACTION` before the transaction, and PostgreSQL inside it.
  const settings = earlier.filter((it, n) => n >= at || (n === at - 1 && it.action === "set"));
  const isolation = settings.findLast((it) => it.isolation !== undefined)?.isolation;
  return {
    line: begin.call.line,
    ...(isolation && { isolation }),
    ...(begin.isQueued && { isQueued: true }),
  };
}

/** Many drivers send `BEGIN` by themselves, so a write-up may show only `SET TRANSACTION` or `COMMIT`. */
function impliedAt(step: Place, controls: readonly Control[]): Transaction | undefined {
  const own = controls.filter((it) => it.action === "commit" || it.action === "set");
  const last = own.findLast((it) => isBefore(it, step));
  const setting = last?.action === "set" ? last : undefined;
  const commits = own.filter((it) => it.action === "commit" && isBefore(step, it));
  const mark = commits.find((it) => isOnPathTo(it, step)) ?? commits[0] ?? setting;
  return (
    mark && { line: mark.call.line, ...(setting?.isolation && { isolation: setting.isolation }) }
  );
}

/**
 * Whether a statement ends the transaction before a step. A `ROLLBACK` does so only on its own
 * branch, and not if the `COMMIT` is still to come, as after `ROLLBACK // if the seat is taken`.
 */
function ends(control: Control, step: Place, controls: readonly Control[]): boolean {
  if (control.action === "commit") return !isEarlyCommit(control, step, controls);
  if (control.action !== "rollback" || !isOnPathTo(control, step)) return false;
  return !isCommittedAfter(control, step, controls);
}

/** Whether a `COMMIT` ends only a branch that leaves early, as after a duplicate. The step then has a later one. */
function isEarlyCommit(control: Control, step: Place, controls: readonly Control[]): boolean {
  const isInBranch = control.call.frames.some(
    (frame) =>
      ["alt", "opt", "break"].includes(frame.keyword) &&
      !step.call.frames.some((it) => isSameBranch(it, frame)),
  );
  return control.action === "commit" && isInBranch && isCommittedAfter(step, step, controls);
}

/** Whether a `COMMIT` on a step's branch follows a place, with no `BEGIN` before it. */
function isCommittedAfter(place: Place, step: Place, controls: readonly Control[]): boolean {
  const next = controls.find(
    (it) => isBefore(place, it) && (it.action === "begin" || it.action === "commit"),
  );
  return next?.action === "commit" && !isInOtherBranch(next.call, step.call);
}

function isOnPathTo({ call }: Place, step: Place): boolean {
  return call.frames.every((frame) => step.call.frames.some((it) => isSameBranch(it, frame)));
}

function isBefore(a: Place, b: Place): boolean {
  return a.call === b.call ? a.index < b.index : a.call.line < b.call.line;
}

function isSameBranch(a: Frame, b: Frame): boolean {
  return a.block === b.block && a.branch === b.branch;
}

function isInOtherBranch(a: Call, b: Call): boolean {
  return a.frames.some(
    (frame) =>
      frame.keyword === "alt" &&
      b.frames.some((it) => it.block === frame.block && it.branch !== frame.branch),
  );
}

function ofBlock({ frames }: Call): Transaction | undefined {
  const block = frames.find(
    ({ keyword, label }) =>
      keyword === "critical" && /\b(?:transaction|txn?|serializable)\b/i.test(label),
  );
  const isolation = ISOLATION.exec(block?.label.toLowerCase() ?? "")?.[0] as Isolation | undefined;
  return block && { line: block.line, ...(isolation && { isolation }) };
}
