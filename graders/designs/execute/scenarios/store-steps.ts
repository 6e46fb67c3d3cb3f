import { conjunctsOf } from "../../model/expressions.ts";
import type { StepResult } from "../../model/run.ts";
import {
  type CommandInstruction,
  type Instruction,
  nameKey,
  setsExpiry,
  type StatementInstruction,
} from "../compile/program.ts";
import type { Reply } from "../redis/redis.ts";
import type { Value } from "../values/value.ts";
import {
  itemsOf,
  replyResult,
  sendCommand,
  sendControl,
  sendStatement,
  wordsOf,
} from "./connections.ts";
import { stop } from "./control-flow.ts";
import { boundStatementOf } from "./prepared-statements.ts";
import type { Turn } from "./turn.ts";

/* Runs the instructions that reach a store, and applies the one default: a miss stops the request, and rolls back. */

type StoreInstruction = StatementInstruction | CommandInstruction;
type Named = readonly [name: string, values: readonly Value[]];

export function runStatement(turn: Turn, it: StatementInstruction): void {
  const { plan, world: before, process } = turn;
  const { run, rowsNamed } = boundStatementOf(plan, it, process);
  const { world, outcome } = sendStatement(before, it.to, run, process.session);
  turn.world = world;
  if (outcome.kind === "waits") return turn.waitFor(outcome.forSession, before);
  const { rows = [], count = 0, examined = [] } = outcome.kind === "done" ? outcome : {};
  const columns = it.reads.map((name): Named => [name, rows.map((row) => row[name] ?? null)]);
  remember(
    turn,
    it,
    count,
    rows.map((row) => Object.values(row)[0] ?? null),
    columns,
  );

  const isRead = it.statement.effect === "read";
  const error = outcome.kind === "error" ? outcome.error : undefined;
  const isMiss = error !== undefined || (!isRead && count < rowsNamed);
  // Only a duplicate or a broken constraint can be handled. Any other error has ended the transaction.
  const isFatal =
    error === "aborted" || (error !== undefined && it.onMiss === "go on" && error !== "duplicate");
  const stops = isFatal || (isMiss && stopsByDefault(turn, it, error !== undefined));
  // The default also rolls back a lone statement that has changed only some of its rows.
  if (stops && count > 0 && !process.transactions.includes(it.to)) turn.world = before;
  const result: StepResult =
    outcome.kind === "error" ? outcome : { kind: isRead ? "read" : "changed", rows: count };
  const hasDuplicate = error === "duplicate" || examined.length > 0;
  const dropsRecord = it.isRecord === true && hasDuplicate && !stops && dropRecord(turn);
  turn.record(result, {
    examined,
    ...(stops && { stopsByDefault: true }),
    ...(dropsRecord && { dropsRecord }),
  });
  if (stops && it.isRepeat && error === undefined && process.isSuccess !== false)
    return turn.end("succeeded");
  if (stops) return stop(turn);
  if (!isRead) noteWrite(turn, it, isMiss && count === 0);
  if (it.claim !== undefined && count > 0) noteClaim(turn, it);
}

export function runCommand(turn: Turn, it: CommandInstruction): void {
  const { session, queued, at } = turn.process;
  const words = wordsOf(it, turn.process, turn.world.nowSeconds);
  const { world, reply } = sendCommand(turn.world, it.to, words, session);
  turn.world = world;
  let isMiss = false;
  if (it.name === "MULTI") turn.change({ queued: [] });
  else if (it.name === "DISCARD") turn.change({ queued: undefined });
  else if (it.name === "EXEC") isMiss = takeReplies(turn, reply);
  else if (queued === undefined) isMiss = takeReply(turn, it, reply, words[1]);
  else turn.change({ queued: [...queued, at - 1] });
  const stops = isMiss && stopsByDefault(turn, it, false);
  turn.record(replyResult(reply), stops ? { stopsByDefault: true } : {});
  if (stops) stop(turn);
  else if (it.missesWith !== undefined || it.name === "EXEC") noteWrite(turn, it, isMiss);
  else if (turn.process.unclearAt?.isMiss === false) turn.change({ unclearAt: undefined });
}

export function runControl(turn: Turn, { to, control }: Instruction & { op: "control" }): void {
  const { plan, world: before, process } = turn;
  const { world, outcome } = sendControl(plan, before, to, control, process.session);
  turn.world = world;
  if (outcome.kind === "waits") return turn.waitFor(outcome.forSession, before);
  const others = process.transactions.filter((box) => box !== to);
  turn.change({ transactions: control.action === "begin" ? [...others, to] : others });
  if (control.action === "rollback")
    turn.change({ isSuccess: process.isSuccess ?? false, unclearAt: undefined });
  if (process.claim?.box === to && control.action !== "begin" && !process.claim.isCommitted) {
    const isCommitted = control.action === "commit" && outcome.kind !== "error";
    turn.change({ claim: isCommitted ? { box: to, isCommitted } : undefined });
  }
  turn.record(outcome.kind === "error" ? outcome : { kind: "done" });
  if (outcome.kind === "error") stop(turn);
}

export function awaitOwner(turn: Turn, name: string): void {
  const { world, process } = turn;
  const holder = world.owners[name];
  if (holder !== undefined && holder !== process.session) return turn.waitFor(holder, world);
  turn.world = { ...world, owners: { ...world.owners, [name]: process.session } };
}

/** Gives the replies of `EXEC` to the queued commands, and returns whether any of them is a miss. */
function takeReplies(turn: Turn, reply: Reply): boolean {
  const { queued = [] } = turn.process;
  const replies = typeof reply === "object" ? (reply ?? []) : [];
  const commands = queued.map((at) => turn.program.code[at] as CommandInstruction);
  const misses = replies.map((own, at) => takeReply(turn, commands[at] as CommandInstruction, own));
  // In `SET hits 0 NX` and then `n = INCR hits`, the check of `n` decides.
  const isMiss =
    reply === null ||
    misses
      .slice(
        Math.max(
          0,
          commands.findLastIndex(({ onMiss }) => onMiss === "test"),
        ),
      )
      .includes(true);
  const read = {
    ...turn.process.read,
    rows: [Number(!isMiss)],
    ...(reply === null && { result: [null] }),
  };
  turn.change({ queued: undefined, read });
  return isMiss;
}

/** Gives a reply its names, and returns whether it is a miss. */
function takeReply(turn: Turn, it: CommandInstruction, reply: Reply, key?: string): boolean {
  if (setsExpiry(it.name) && it.resultName === undefined) return false;
  const items = itemsOf(reply);
  const isEmpty = items.every((item) => item === null || item === 0);
  const isMiss = it.missesWith !== undefined && isEmpty === (it.missesWith === "nothing");
  const count = Number(it.missesWith === undefined ? !isEmpty : !isMiss);
  remember(
    turn,
    it,
    count,
    items,
    it.reads.map((name, at) => [name, [items[at] ?? null]]),
  );
  if (it.missesWith !== undefined && !isMiss && key !== undefined)
    turn.change({ heldKeys: [...turn.process.heldKeys, key] });
  return isMiss;
}

function remember(
  turn: Turn,
  { resultName = "result", chooses = [] }: StoreInstruction,
  count: number,
  result: readonly Value[],
  named: readonly Named[],
): void {
  const all: Named[] = [["rows", [count]], ["result", result], [resultName, result], ...named];
  const own: Record<string, readonly Value[]> = {};
  for (const [name, values] of all) own[nameKey(name)] = values;
  const { read, given } = turn.process;
  turn.change({ read: { ...read, ...own } });
  if (chooses.length === 0) return;
  const chosen = Object.entries(own).filter(
    ([name, values]) => chooses.includes(name) && values.length > 0,
  );
  turn.change({ given: { ...given, ...Object.fromEntries(chosen) } });
}

/** A job that finds nothing to change goes on with its next statement, unless it is working on one row. */
function stopsByDefault(
  { program, process }: Turn,
  it: StoreInstruction,
  isError: boolean,
): boolean {
  if (it.onMiss !== "stop") return false;
  if (isError || !program.isPolling || process.loops.length > 0 || it.op !== "statement")
    return true;
  const picksRow = conjunctsOf(it.statement.condition?.expr).some(
    (test) =>
      test.kind === "op" && test.op === "=" && test.args.some(({ kind }) => kind === "param"),
  );
  const next = program.code.slice(process.at).find(({ op }) => op !== "control");
  return (picksRow && process.call !== undefined) || next?.op === "effect";
}

/** After a miss that the design tests for, only a reply or a check can say how the call ends. */
function noteWrite(turn: Turn, { line, onMiss }: StoreInstruction, isMiss: boolean): void {
  if (isMiss && onMiss === "test") turn.change({ unclearAt: { line, isMiss } });
  else if (!isMiss && turn.process.unclearAt?.isMiss === false)
    turn.change({ unclearAt: undefined });
}

/** Notes that the record of a call's last effect is incomplete. Returns whether the call has had an effect. */
function dropRecord(turn: Turn): boolean {
  const { world, process } = turn;
  const effect = world.sent.findLast(({ call }) => call !== undefined && call === process.call);
  if (effect === undefined) return false;
  const sent = world.sent.with(world.sent.indexOf(effect), { ...effect, isRecordDropped: true });
  turn.world = { ...world, sent };
  return true;
}

function noteClaim(turn: Turn, { to, claim }: StatementInstruction): void {
  const { transactions, claim: earlier } = turn.process;
  const isCommitted = earlier?.isCommitted === true || !transactions.includes(to);
  turn.change({ claim: claim === "may undo" ? undefined : { box: to, isCommitted } });
}
