import type { StepResult } from "../../model/run.ts";
import {
  type CommandInstruction,
  type Instruction,
  nameKey,
  type Plan,
  type Program,
  type StatementInstruction,
  type TestInstruction,
} from "../compile/program.ts";
import type { Reply } from "../redis/redis.ts";
import { truthOf } from "../values/evaluate.ts";
import { CannotRun, printValue, type Value } from "../values/value.ts";
import { bindStatement, rowCountOf, rowsNamedBy, valueIn, valuesOf } from "./bind.ts";
import {
  closeAll,
  itemsOf,
  replyResult,
  sendCommand,
  sendStatement,
  wordsOf,
} from "./connections.ts";
import { Undecided } from "./undecided.ts";
import type { CallState, Event, Process, Values, World } from "./world.ts";

/** How often a request starts again before it gives up. */
const MAX_RETRIES = 3;

/**
 * One turn of a call or a job: one statement, and what the application does until its next statement. No other
 * process can get in between. An atomic script is one turn.
 */
export class Turn {
  world: World;
  process: Process;
  readonly events: Event[] = [];
  /** Set once the process has ended. */
  ended: CallState | undefined;
  /** Whether the turn did nothing but wait. */
  isBlocked = false;
  readonly #plan: Plan;
  readonly #program: Program;
  /** The instruction that is running, and the process before it. */
  #current: Pick<Event, "instruction" | "process"> = {};
  #isWaiting = false;

  constructor(plan: Plan, world: World, process: Process) {
    this.#plan = plan;
    this.#program = plan.programs[process.program] as Program;
    this.world = world;
    this.process = process;
  }

  run(): this {
    for (let hasSent = false; this.ended === undefined && !this.#isWaiting;) {
      const instruction = this.#program.code[this.process.at] ?? { op: "finish" };
      const sends = this.#reachesStore(instruction);
      if (hasSent && (sends || instruction.op === "atomic") && !this.process.isAtomic) break;
      hasSent ||=
        sends &&
        instruction.op !== "owner" &&
        !(instruction.op === "control" && instruction.control.action === "begin");
      this.#current = { instruction, process: this.process };
      this.#change({ at: this.process.at + 1 });
      try {
        this.#execute(instruction);
      } catch (error) {
        throw located(error, instruction);
      }
    }
    return this;
  }

  crash(): this {
    this.#current = { process: this.process };
    this.#record({ kind: "crash" });
    this.#end("crashed");
    return this;
  }

  #reachesStore(instruction: Instruction): boolean {
    if (instruction.op !== "control")
      return ["statement", "command", "owner"].includes(instruction.op);
    return (
      this.process.transactions.includes(instruction.to) !==
      (instruction.control.action === "begin")
    );
  }

  #change(fields: Partial<Process>): void {
    this.process = { ...this.process, ...fields };
  }

  #record(result: StepResult, more: Partial<Event> = {}): void {
    this.events.push({ ...this.#current, result, ...more, after: this.world });
  }

  #execute(it: Instruction): void {
    const { given, read, loops } = this.process;
    const { nowSeconds, timers } = this.world;
    switch (it.op) {
      case "statement":
        return this.#runStatement(it);
      case "command":
        return this.#runCommand(it);
      case "control":
        return this.#reachesStore(it) ? this.#runControl(it) : undefined;
      case "test":
        return this.#runTest(it);
      case "provider":
        if (it.action !== "call" && it.action !== "authorize")
          this.#change({
            isCharged:
              it.action === "charge" ||
              it.action === "capture" ||
              (it.action === "void" && this.process.isCharged),
          });
        return this.#record({ kind: "provider", action: it.action });
      case "let": {
        const value = valueIn(it.value, this.process, nowSeconds);
        this.#change({ given: { ...given, [nameKey(it.name)]: [value] } });
        return this.#record({ kind: "reply", text: printValue(value) });
      }
      case "jump":
        return this.#change({ at: it.to });
      case "reply":
        return this.#change({ isSuccess: it.isSuccess, unclearAt: undefined });
      case "go on":
        return this.#change({ unclearAt: undefined });
      case "stop":
        return this.#stop();
      case "retry":
        return this.#retry();
      case "finish":
        return this.#finish();
      case "each": {
        const lists = Object.fromEntries(
          it.names.map(({ list, item }) => [
            nameKey(item),
            list === item ? (read[nameKey(list)] ?? []) : valuesOf(this.process, list),
          ]),
        );
        const { at, transactions } = this.process;
        this.#change({ loops: [...loops, { start: at - 1, lists, index: -1, transactions }] });
        return this.#nextItem();
      }
      case "next":
        return this.#nextItem();
      case "owner":
        return this.#awaitOwner(`${it.box}/${it.key && valueIn(it.key, this.process, nowSeconds)}`);
      case "atomic":
        return this.#change({ isAtomic: it.isOn });
      case "schedule": {
        const timer = {
          dueSeconds: nowSeconds + it.afterSeconds,
          program: it.program,
          given,
          read,
        };
        this.world = {
          ...this.world,
          timers: [...timers, timer].toSorted((a, b) => a.dueSeconds - b.dueSeconds),
        };
      }
    }
  }

  #runStatement(it: StatementInstruction): void {
    const before = this.world;
    const { session, transactions } = this.process;
    const { world, outcome } = sendStatement(
      this.#plan,
      before,
      it.to,
      bindStatement(it.statement, this.process),
      session,
    );
    this.world = world;
    if (outcome.kind === "waits") return this.#wait(outcome.forSession, before);
    const { rows = [], count = 0, examined = [] } = outcome.kind === "done" ? outcome : {};
    const columns = it.reads.map((name) => [name, rows.map((row) => row[name] ?? null)] as const);
    this.#remember(it, count, columns[0]?.[1] ?? [], columns);
    const isRead = it.statement.effect === "read";
    const isMiss =
      outcome.kind === "error" || (!isRead && count < rowsNamedBy(it.statement, this.process));
    const result: StepResult =
      outcome.kind === "error" ? outcome : { kind: isRead ? "read" : "changed", rows: count };
    const mustStop = outcome.kind === "error" && outcome.error === "aborted";
    const stops = isMiss && (mustStop || this.#stopsAfter(it, outcome.kind === "error"));
    // The default also rolls back a lone statement that has changed only some of its rows.
    if (stops && count > 0 && !transactions.includes(it.to)) this.world = before;
    this.#record(result, { examined, ...(stops && { stopsByDefault: true }) });
    if (stops) this.#stop();
    else if (!isRead) this.#noteWrite(it, isMiss);
  }

  #runCommand(it: CommandInstruction): void {
    const { session, queued, at } = this.process;
    const words = wordsOf(it, this.process, this.world.nowSeconds);
    const { world, reply } = sendCommand(this.world, it.to, words, session);
    this.world = world;
    let misses = false;
    if (it.name === "MULTI" || it.name === "DISCARD")
      this.#change({ queued: it.name === "MULTI" ? [] : undefined });
    else if (it.name === "EXEC") {
      const replies = typeof reply === "object" ? (reply ?? []) : [];
      const missed = replies.map((own, n) =>
        this.#takeReply(this.#program.code[queued?.[n] ?? 0] as CommandInstruction, own),
      );
      misses = reply === null || missed.includes(true);
      this.#change({
        queued: undefined,
        read: {
          ...this.process.read,
          rows: [Number(!misses)],
          ...(reply === null && { result: [null] }),
        },
      });
    } else if (queued === undefined) misses = this.#takeReply(it, reply, words[1]);
    else this.#change({ queued: [...queued, at - 1] });
    const stops = misses && this.#stopsAfter(it, false);
    this.#record(replyResult(reply), stops ? { stopsByDefault: true } : {});
    if (stops) this.#stop();
    else if (it.missesWith !== undefined || it.name === "EXEC") this.#noteWrite(it, misses);
  }

  /** Gives a reply its names, and returns whether it is a miss. */
  #takeReply(it: CommandInstruction, reply: Reply, key?: string): boolean {
    const items = itemsOf(reply);
    const isEmpty = items.every((item) => item === null || item === 0);
    const misses = it.missesWith !== undefined && isEmpty === (it.missesWith === "nothing");
    this.#remember(
      it,
      Number(it.missesWith === undefined ? !isEmpty : !misses),
      items,
      it.reads.map((name, at) => [name, [items[at] ?? null]]),
    );
    if (it.missesWith !== undefined && !misses && key !== undefined)
      this.#change({ heldKeys: [...this.process.heldKeys, key] });
    return misses;
  }

  #remember(
    { resultName = "result" }: StatementInstruction | CommandInstruction,
    count: number,
    result: readonly Value[],
    named: readonly (readonly [string, readonly Value[]])[],
  ): void {
    const own: Values = Object.fromEntries(named.map(([name, values]) => [nameKey(name), values]));
    this.#change({
      read: { ...this.process.read, rows: [count], result, [nameKey(resultName)]: result, ...own },
    });
  }

  /** A job that finds nothing to change goes on with its next statement, unless it is working on one row. */
  #stopsAfter({ onMiss }: StatementInstruction | CommandInstruction, isError: boolean): boolean {
    const isWholeJob = this.#program.everySeconds !== undefined && this.process.loops.length === 0;
    return onMiss === "stop" && (isError || !isWholeJob);
  }

  #noteWrite({ line, onMiss }: StatementInstruction | CommandInstruction, isMiss: boolean): void {
    const hasChangedNothing = isMiss && this.process.read["rows"]?.[0] === 0;
    if (hasChangedNothing && onMiss === "test") this.#change({ unclearAt: { line, isMiss } });
    else if (!isMiss && this.process.unclearAt?.isMiss === false)
      this.#change({ unclearAt: undefined });
  }

  #runControl(it: Instruction & { op: "control" }): void {
    const { session, transactions } = this.process;
    const { action } = it.control;
    const before = this.world;
    const { world, outcome } = sendStatement(this.#plan, before, it.to, it.control, session);
    this.world = world;
    if (outcome.kind === "waits") return this.#wait(outcome.forSession, before);
    this.#change({
      transactions:
        action === "begin" ? [...transactions, it.to] : transactions.filter((box) => box !== it.to),
    });
    if (action === "rollback")
      this.#change({ isSuccess: this.process.isSuccess ?? false, unclearAt: undefined });
    this.#record(outcome.kind === "error" ? outcome : { kind: "done" });
    if (outcome.kind === "error") this.#stop();
  }

  /** `stop if` stops if any row that was read meets the test, and `stop unless` if any does not. */
  #runTest(it: TestInstruction): void {
    const { expr } = it.when;
    if (this.process.queued !== undefined) throw new Undecided({ rule: "check-inside-multi" });
    const truths = Array.from(
      { length: rowCountOf(expr, this.process) },
      (_, row) =>
        (truthOf(valueIn(expr, this.process, this.world.nowSeconds, row)) === true) !==
        it.isNegated,
    );
    if (it.action === "branch" && new Set(truths).size > 1)
      throw new Undecided({ rule: "branch-fits-some-rows" });
    const isMet = truths.includes(true);
    const then = isMet
      ? ({ stop: "stops", retry: "retries", branch: "enters" } as const)[it.action]
      : "continues";
    this.#record({ kind: "check", then }, { rowIndex: Math.max(0, truths.indexOf(true)) });
    if (!isMet) this.#change({ at: it.otherwise });
    if (!isMet && it.guardsWrite)
      this.#change({ unclearAt: this.process.unclearAt ?? { line: it.line, isMiss: false } });
  }

  #nextItem(): void {
    const { loops, given, read } = this.process;
    const loop = loops.at(-1);
    const each = this.#program.code[loop?.start ?? 0];
    if (loop === undefined || each?.op !== "each") return;
    const index = loop.index + 1;
    const lists = Object.entries(loop.lists);
    if (lists.every(([, list]) => index >= list.length))
      return this.#change({ loops: loops.slice(0, -1), at: each.end });
    const items = Object.fromEntries(lists.map(([name, list]) => [name, [list[index] ?? null]]));
    const isOfRows = each.names.every(({ list, item }) => list === item);
    this.#change({
      loops: loops.with(-1, { ...loop, index }),
      at: loop.start + 1,
      ...(isOfRows ? { read: { ...read, ...items } } : { given: { ...given, ...items } }),
    });
  }

  #awaitOwner(name: string): void {
    const { owners } = this.world;
    const holder = Object.hasOwn(owners, name) ? owners[name] : undefined;
    if (holder !== undefined && holder !== this.process.session)
      return this.#wait(holder, this.world);
    this.world = { ...this.world, owners: { ...owners, [name]: this.process.session } };
  }

  #wait(session: string, before: World): void {
    this.isBlocked =
      this.events.length === 0 &&
      JSON.stringify(before.databases) === JSON.stringify(this.world.databases);
    this.#isWaiting = true;
    this.#change({ at: this.process.at - 1 });
    this.#record({ kind: "waits", for: session });
  }

  #retry(): void {
    const { retries, session } = this.process;
    if (retries === MAX_RETRIES) return this.#stop();
    this.world = closeAll(this.#plan, this.world, session);
    this.#change({
      at: 0,
      retries: retries + 1,
      read: {},
      loops: [],
      transactions: [],
      queued: undefined,
      isAtomic: false,
      isSuccess: undefined,
      unclearAt: undefined,
    });
  }

  /** Refuses the call, or in a job's loop gives up one row. */
  #stop(): void {
    const { loops, call, transactions, session } = this.process;
    const loop = call === undefined ? loops.at(-1) : undefined;
    if (loop === undefined) {
      this.#releaseKeys();
      return this.#end(this.process.isCharged ? "refused and charged" : "refused");
    }
    for (const box of transactions.filter((it) => !loop.transactions.includes(it)))
      this.world = sendStatement(
        this.#plan,
        this.world,
        box,
        { kind: "transaction", action: "rollback" },
        session,
      ).world;
    this.#change({ transactions: loop.transactions });
    this.#nextItem();
  }

  /** Runs the later steps that release a Redis lock of this call, as a `finally` block would. */
  #releaseKeys(): void {
    const { heldKeys, at, session } = this.process;
    const held = new Set(heldKeys);
    for (const instruction of held.size === 0 ? [] : this.#program.code.slice(at)) {
      if (instruction.op !== "command" || !/^(?:DEL|UNLINK|EVAL)$/.test(instruction.name)) continue;
      const words = wordsOf(instruction, this.process, this.world.nowSeconds);
      if (instruction.name === "EVAL" && !/\bdel\b/i.test(words[1] ?? "")) continue;
      if (!words.some((it) => held.delete(it))) continue;
      const { world, reply } = sendCommand(this.world, instruction.to, words, session);
      this.world = world;
      this.#current = { instruction, process: this.process };
      this.#record(replyResult(reply));
    }
  }

  /** Ends a process that has not stopped. A transaction that is still open commits first, in a turn of its own. */
  #finish(): void {
    const { transactions, unclearAt, isSuccess, call, at } = this.process;
    const begin = this.#program.code.find((it) => it.op === "control" && it.to === transactions[0]);
    if (isSuccess === false) return this.#stop();
    if (begin?.op === "control") {
      this.#change({ at: at - 1 });
      if (this.events.length > 0) return void (this.#isWaiting = true);
      const commit = { ...begin, control: { kind: "transaction", action: "commit" } } as const;
      this.#current = { instruction: commit, process: this.process };
      return this.#runControl(commit);
    }
    if (unclearAt !== undefined && isSuccess === undefined && call !== undefined)
      throw new Undecided({ rule: "ask-outcome" }, unclearAt.line);
    this.#end("succeeded");
  }

  #end(state: CallState): void {
    this.world = closeAll(this.#plan, this.world, this.process.session);
    this.ended = state;
    const last = this.events.pop() ?? { process: this.process, result: { kind: "done" } as const };
    this.events.push({ ...last, ends: state, after: this.world });
  }
}

/** Gives an error that makes a test Open the line that caused it. */
function located(error: unknown, instruction: Instruction): unknown {
  const line = "line" in instruction ? instruction.line : undefined;
  if (error instanceof CannotRun)
    return new Undecided({ rule: "cannot-run", params: { code: error.message } }, line);
  return error instanceof Undecided ? new Undecided(error.diagnostic, error.line ?? line) : error;
}
