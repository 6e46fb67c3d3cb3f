import { stopsBefore } from "../../model/conflicts.ts";
import type { Step } from "../../model/design.ts";
import { isResent } from "../../model/resends.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { actionAt } from "./actions.ts";
import { actionsOf, findsNoWork, LATER, nextPoll, repetitionOf, stopsAt } from "./crash-actions.ts";
import { placeOf, type CrashModel, starts } from "./crash-model.ts";
import type { Operation, Program } from "./programs.ts";
import type { Action } from "./replay.ts";
import type { Machine, Move } from "../search.ts";

/** A crash of the box that runs a program, or the loss of the message that would start it. */
export interface InjectedFault {
  readonly kind: "crash" | "loss";
  readonly program: Program;
  /** Whether the program has already replied, acknowledged its message or marked its row. */
  readonly isSettled: boolean;
}

interface Thread {
  /** An index into the model's programs. */
  readonly program: number;
  /** The index of the thread's next operation. */
  readonly at: number;
  readonly isSecondAttempt: boolean;
  /**
   * For a second attempt: the write at which it will stop because the first attempt already
   * made it, as an index into the model's `stops`.
   */
  readonly stop?: number;
}

export interface CrashState {
  readonly threads: readonly Thread[];
  /** The root programs that have not started yet. */
  readonly waiting: readonly number[];
  /**
   * The state of each stored item, keyed by `placeOf`: the status that its last write set, or
   * else `stored` or `deleted`.
   */
  readonly stored: Readonly<Record<string, string | undefined>>;
  readonly hasHadFault: boolean;
  readonly isRequired: boolean;
  readonly isFulfilled: boolean;
  readonly isOver: boolean;
}

type CrashMove = Move<CrashState, Action[]>;

/** A state machine that runs the programs with at most one fault that `mayHappen` allows. A run fails if the side effect is missing. */
export function crashMachine(
  model: CrashModel,
  mayHappen: (fault: InjectedFault) => boolean,
): Machine<CrashState, Action[]> {
  const { requirement, programs, responsible } = model;
  const roots = [...programs.keys()].filter((at) => programs[at]?.starter === undefined);
  const hasCaller = programs.some(({ operations }) =>
    operations.some(({ kind }) => kind === "reply"),
  );
  const isInternal = requirement.route.task?.isInternal === true;
  return {
    start: {
      threads: [],
      waiting: roots,
      stored: rowsAtStart(model),
      hasHadFault: false,
      isRequired: requirement.isRequiredOnAccept && (isInternal || !hasCaller),
      isFulfilled: false,
      isOver: false,
    },
    movesFrom(state) {
      if (state.isFulfilled || state.isOver) return [];
      if (state.threads.length === 0) return [atRest(model, state)];
      const moves: CrashMove[] = [];
      // If only the final state is checked, one order of the threads is enough, since that state
      // does not depend on the interleaving.
      const running = requirement.due === "in the end" ? state.threads.slice(0, 1) : state.threads;
      for (const thread of running) {
        const program = programs[thread.program];
        const operation = program?.operations[thread.at];
        if (program === undefined || operation === undefined) continue;
        moves.push(advance(model, state, thread, program, operation));
        const isIrrelevant =
          requirement.due === "at any crash" && !(state.isRequired && responsible.has(program));
        if (state.hasHadFault || isIrrelevant) continue;
        const fault = faultBefore(program, thread.at);
        if (fault !== undefined && mayHappen(fault))
          moves.push(injectFault(model, state, thread, fault, operation));
      }
      return moves;
    },
    hasFailed({ isRequired, isFulfilled, isOver, hasHadFault }) {
      const isDue = { "in the end": isOver, "at any crash": hasHadFault, "at once": true };
      return isRequired && !isFulfilled && isDue[requirement.due];
    },
  };
}

/** The initial state: the message or row that the request's first delivery or poll finds. */
function rowsAtStart({ programs, repairReads, requirement }: CrashModel): CrashState["stored"] {
  const [first] = programs;
  if (first === undefined || first.kind === "call") return {};
  const reads = requirement.route.steps.filter(({ verb }) => verb === "read");
  const polled = reads.filter((read) =>
    requirement.triggers.some((it) => placeOf(it) === placeOf(read)),
  );
  const waiting = first.kind === "job" ? polled : repairReads;
  const rows = Object.fromEntries(waiting.map((step) => [placeOf(step), "pending"]));
  return first.head.verb === "deliver" ? { ...rows, [queueOf(first)]: "stored" } : rows;
}

function queueOf({ head }: Program): string {
  return placeOf({ ...head, to: head.from });
}

function laneOf({ starter, kind }: Program, { isSecondAttempt }: Thread): number {
  const isOwn = starter === undefined && !isSecondAttempt;
  return isOwn && kind !== "handOff" ? 0 : LATER;
}

function advance(
  { requirement, programs, responsible, stops }: CrashModel,
  state: CrashState,
  thread: Thread,
  program: Program,
  operation: Operation,
): CrashMove {
  const lane = laneOf(program, thread);
  const threads = state.threads.filter((it) => it !== thread);
  const steps = operation.kind === "step" ? operation.steps : [];
  const stop = stops[thread.stop ?? -1];
  if (stop !== undefined && steps.includes(stop)) {
    const isSkipped = (step: Step): boolean =>
      stopsBefore(step, requirement.route.steps).includes(stop);
    const at = program.operations.findIndex(
      (it, index) => index > thread.at && !it.steps.some(isSkipped),
    );
    if (at !== -1) threads.push({ ...thread, at });
    return { event: [stopsAt(stop)], state: { ...state, threads } };
  }
  const { marker } = requirement;
  if (
    marker !== undefined &&
    steps.includes(marker) &&
    thread.isSecondAttempt &&
    state.isRequired
  ) {
    const params = { box: marker.from.name, data: marker.name };
    const event = [actionAt(marker, lane, { rule: "replay-drops-duplicate", params })];
    return { event, state: { ...state, threads } };
  }

  const stored = storedAfter(steps, state);
  if (operation.settles && program.head.verb === "deliver") stored[queueOf(program)] = undefined;
  if (thread.at + 1 < program.operations.length) threads.push({ ...thread, at: thread.at + 1 });
  for (const [index, other] of programs.entries())
    if (starts(operation, other)) threads.push({ program: index, at: 0, isSecondAttempt: false });
  threads.sort((a, b) => a.program - b.program || a.at - b.at);

  const accepts =
    operation.kind === "reply" && requirement.isRequiredOnAccept && responsible.has(program);
  const isRequired =
    state.isRequired || accepts || steps.some((step) => requirement.triggers.includes(step));
  const isFulfilled = steps.some((step) => requirement.ways.includes(step));
  return {
    event: actionsOf(program, operation, lane),
    state: { ...state, threads, stored, isRequired, isFulfilled },
  };
}

function storedAfter(
  steps: readonly Step[],
  state: CrashState,
): Record<string, string | undefined> {
  const stored = { ...state.stored };
  for (const step of steps) {
    const place = placeOf(step);
    const status = stored[place] === "deleted" ? undefined : stored[place];
    if (step.isDelete === true) stored[place] = "deleted";
    else if (step.verb === "write" || step.verb === "send" || step.verb === "call")
      stored[place] = step.attributes.state ?? status ?? "stored";
  }
  return stored;
}

/**
 * Returns the fault that can happen before a program's next operation: a crash, or the loss
 * of its starting message. A durably stored message cannot get lost.
 */
function faultBefore(program: Program, at: number): InjectedFault | undefined {
  const isSettled = program.operations.slice(0, at).some(({ settles }) => settles);
  const isOnItsWay = at === 0 && (program.kind === "consumer" || program.kind === "handOff");
  if (isOnItsWay && program.isRepeated) return undefined;
  return { kind: isOnItsWay ? "loss" : "crash", program, isSettled };
}

/** Ends a thread with a fault, and restarts it if a caller, a queue or a timer would retry. */
function injectFault(
  { requirement, policy, programs, stops }: CrashModel,
  state: CrashState,
  thread: Thread,
  { kind, program, isSettled }: InjectedFault,
  operation: Operation,
): CrashMove {
  const { head } = program;
  const lane = laneOf(program, thread);
  const threads = state.threads.filter((it) => it !== thread);
  const stored = { ...state.stored };
  if (!program.isRepeated && head.verb === "deliver") stored[queueOf(program)] = undefined;
  const afterFault = { ...state, threads, stored, hasHadFault: true };
  if (kind === "loss") {
    const words: Diagnostic = { rule: "replay-message-lost", params: { to: head.to.name } };
    return { event: [actionAt(head, lane, words)], state: afterFault };
  }

  // Crash the server that has just written, which shows the gap between the two steps best.
  const previous = program.operations[thread.at - 1];
  const hasWritten = previous?.steps.some((step) => requirement.triggers.includes(step)) === true;
  const isMidway = program.kind === "call" && !isSettled && requirement.due === "in the end";
  const box = (previous !== undefined && hasWritten && isMidway ? previous : operation).box.name;
  const caller = head.from.name;
  const place = { lane, box, line: (operation.steps[0] ?? head).line };
  const crash: Action = { rule: "replay-crashes", params: { box }, ...place };
  if (requirement.due === "at any crash") return { event: [crash], state: afterFault };
  if (isSettled)
    return { event: [crash, ...nextPoll(program, requirement.route.steps)], state: afterFault };
  const [trigger] = requirement.triggers;
  if (program.isRepeated && requirement.refusesRetry === true && state.isRequired && trigger) {
    const refusal = actionAt(trigger, LATER, {
      rule: "replay-retry-refused",
      params: { box, data: trigger.name },
    });
    return { event: [crash, repetitionOf(program), refusal], state: afterFault };
  }
  const taken = program.operations.slice(0, thread.at).flatMap(({ steps }) => steps);
  const stop = stops.findIndex((it) => taken.includes(it));
  // A design that handles duplicates expects its callers to retry.
  const expectsRetry = requirement.marker !== undefined || stop !== -1;
  if (program.isRepeated || (program.kind === "call" && expectsRetry)) {
    threads.push({
      program: thread.program,
      at: 0,
      isSecondAttempt: true,
      ...(stop !== -1 && { stop }),
    });
    return { event: [crash, repetitionOf(program)], state: afterFault };
  }
  if (program.kind !== "call") return { event: [crash], state: afterFault };

  // The client makes none of its further calls. A provider still calls back.
  const waiting = state.waiting.filter((at) => programs[at]?.head.from.kind === "external");
  const params = { box, caller, ...(isResent(head, policy) && { hasRetries: true }) };
  const givesUp: Action = { rule: "replay-crashes-unanswered", params, ...place };
  return { event: [box === caller ? crash : givesUp], state: { ...afterFault, waiting } };
}

/** Starts the next program when no thread is running. After the last program, runs the repair jobs. */
function atRest({ repairReads, requirement }: CrashModel, state: CrashState): CrashMove {
  const [program, ...waiting] = state.waiting;
  if (program !== undefined) {
    const threads = [{ program, at: 0, isSecondAttempt: false }];
    return { event: [], state: { ...state, threads, waiting } };
  }
  const repair = repairReads.find((read) => finds(read, state.stored[placeOf(read)]));
  if (repair !== undefined) {
    const params = { box: repair.from.name, data: repair.name };
    const event = [actionAt(repair, LATER, { rule: "replay-finds-work", params })];
    const stored = storedAfter([requirement.effect], state);
    return { event, state: { ...state, stored, isFulfilled: true } };
  }
  const pending = repairReads.find(({ attributes }) => attributes.state === "pending");
  const event = pending === undefined ? [] : [findsNoWork(pending)];
  return { event, state: { ...state, isOver: true } };
}

/** Whether a job's read picks up a row. A status that is not stated is assumed to match. */
function finds({ attributes: { state: wanted } }: Step, status: string | undefined): boolean {
  if (status === undefined || status === "deleted") return false;
  if (wanted === undefined || wanted === "gaps") return true;
  return wanted === "pending" && (status === "pending" || status === "stored");
}
