import { type Instruction, nameKey, type TestInstruction } from "../compile/program.ts";
import { truthOf } from "../values/evaluate.ts";
import { rowCountOf, valueIn, valuesOf } from "./bind.ts";
import { closeAll, replyResult, sendCommand, sendControl, wordsOf } from "./connections.ts";
import type { Turn } from "./turn.ts";
import { Undecided } from "./undecided.ts";

/** How often a request starts again before it gives up. */
const MAX_RETRIES = 3;
const EFFECTS = { stop: "stops", retry: "retries", branch: "enters" } as const;
const ROLLBACK = { kind: "transaction", action: "rollback" } as const;

/** `stop if` stops if any row that was read meets the test, and `stop unless` if any does not. */
export function runTest(turn: Turn, it: TestInstruction): void {
  const { process, world } = turn;
  const { expr } = it.when;
  if (process.queued !== undefined) throw new Undecided({ rule: "check-inside-multi" });
  const truths = Array.from(
    { length: rowCountOf(expr, process) },
    (_, row) => (truthOf(valueIn(expr, process, world.nowSeconds, row)) === true) !== it.isNegated,
  );
  if (it.action === "branch" && new Set(truths).size > 1)
    throw new Undecided({ rule: "branch-fits-some-rows" });
  const isMet = truths.includes(true);
  const rowIndex = Math.max(0, truths.indexOf(true));
  turn.record({ kind: "check", effect: isMet ? EFFECTS[it.action] : "continues" }, { rowIndex });
  if (isMet) return;
  turn.change({ at: it.otherwise });
  if (it.guardsWrite)
    turn.change({ unclearAt: process.unclearAt ?? { line: it.line, isMiss: false } });
}

export function startLoop(turn: Turn, { names }: Instruction & { op: "each" }): void {
  const { at, given, read, loops, transactions } = turn.process;
  const hidden = Object.fromEntries(
    names
      .filter((it) => it.hidesInput)
      .map(({ item }) => [nameKey(item), given[nameKey(item)] ?? []]),
  );
  const lists = names.map(
    ({ list, item }) =>
      [nameKey(item), valuesOf(list === item ? { given: {}, read } : turn.process, list)] as const,
  );
  turn.change({
    loops: [
      ...loops,
      { start: at - 1, lists: Object.fromEntries(lists), index: -1, hidden, transactions },
    ],
  });
  nextItem(turn);
}

export function nextItem(turn: Turn): void {
  const { loops, given, read } = turn.process;
  const loop = loops.at(-1);
  const each = turn.program.code[loop?.start ?? 0];
  if (loop === undefined || each?.op !== "each") return;
  const index = loop.index + 1;
  const lists = Object.entries(loop.lists);
  const isOfRows = each.names.every(({ list, item }) => list === item);
  if (lists.every(([, list]) => index >= list.length))
    return turn.change({
      loops: loops.slice(0, -1),
      at: each.end,
      ...(isOfRows && { read: { ...read, ...loop.lists }, given: { ...given, ...loop.hidden } }),
    });
  const items = Object.fromEntries(lists.map(([name, list]) => [name, [list[index] ?? null]]));
  turn.change({
    loops: loops.with(-1, { ...loop, index }),
    at: loop.start + 1,
    ...(isOfRows && { read: { ...read, ...items } }),
    given: {
      ...given,
      ...Object.fromEntries(
        Object.entries(items).filter(([name]) => !isOfRows || name in loop.hidden),
      ),
    },
  });
}

export function retry(turn: Turn): void {
  const { session, program, call, given, heldKeys, retries, isCharged, loops } = turn.process;
  if (retries === MAX_RETRIES) return stop(turn);
  turn.world = closeAll(turn.plan, turn.world, session);
  const kept = {
    session,
    program,
    given: { ...given, ...loops[0]?.hidden },
    heldKeys,
    isCharged,
    ...(call !== undefined && { call }),
  };
  turn.process = { ...kept, at: 0, retries: retries + 1, read: {}, loops: [], transactions: [] };
}

/** Turns the caller away, or in a job's loop gives up one row. */
export function stop(turn: Turn): void {
  const { loops, call, transactions, session, isCharged, claim } = turn.process;
  const loop = call === undefined || turn.program.isPolling ? loops.at(-1) : undefined;
  if (loop === undefined) {
    releaseKeys(turn);
    if (isCharged) return turn.end("refused and charged");
    return turn.end(claim?.isCommitted ? "refused and stored" : "refused");
  }
  for (const box of transactions.filter((it) => !loop.transactions.includes(it)))
    turn.world = sendControl(turn.plan, turn.world, box, ROLLBACK, session).world;
  turn.change({ transactions: loop.transactions });
  nextItem(turn);
}

/** Runs the later steps that release a Redis lock of this call, as a `finally` block would. */
function releaseKeys(turn: Turn): void {
  const { process } = turn;
  const held = new Set(process.heldKeys);
  for (const instruction of held.size === 0 ? [] : turn.program.code.slice(process.at)) {
    if (instruction.op !== "command" || !/^(?:DEL|UNLINK|EVAL)$/.test(instruction.name)) continue;
    const words = wordsOf(instruction, process, turn.world.nowSeconds);
    if (instruction.name === "EVAL" && !/\bdel\b/i.test(words[1] ?? "")) continue;
    if (!words.some((it) => held.delete(it))) continue;
    const { world, reply } = sendCommand(turn.world, instruction.to, words, process.session);
    turn.world = world;
    turn.current = { instruction, process };
    turn.record(replyResult(reply));
  }
}
