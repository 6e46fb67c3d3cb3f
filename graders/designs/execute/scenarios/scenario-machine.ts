import type { OpenPoint } from "../../model/open-point.ts";
import type { Expectation, ScenarioSetup } from "../../problem/scenario.ts";
import { nameKey, type Plan } from "../compile/program.ts";
import type { Machine, Move } from "../search.ts";
import { valuesOf } from "./bind.ts";
import { type ExpectationCheck, expectationCheckOf } from "./expectations.ts";
import type { PlannedCall, Schedule, Task } from "./schedule.ts";
import { messageFor } from "./take-message.ts";
import { crash, takeTurn } from "./take-turn.ts";
import { Turn } from "./turn.ts";
import { Undecided } from "./undecided.ts";
import type { CallState, Event, Process, Sent, Values, World } from "./world.ts";

interface Thread {
  /** The index of its next task. */
  readonly next: number;
  readonly process?: Process | undefined;
  /** The end of its clock jump, while a delayed program interrupts that. */
  readonly untilSeconds?: number | undefined;
}

export interface State {
  readonly world: World;
  readonly phase: number;
  readonly threads: readonly Thread[];
  readonly calls: readonly CallState[];
  /** By call: the IDs that its response has given to the caller. */
  readonly returned: readonly Values[];
}

/** A choice between threads, and all that happens until the next choice. */
export interface Choice {
  /** As in `RunOrder`. */
  readonly turn: number;
  readonly events: readonly Event[];
}

type Advance = { readonly state: State; readonly events: readonly Event[] };

const NEW_PROCESS = {
  at: 0,
  read: {},
  loops: [],
  transactions: [],
  heldKeys: [],
  retries: 0,
} as const;

/** Every way in which a scenario's calls, jobs and clock jumps can interleave. */
export class ScenarioMachine implements Machine<State, Choice> {
  readonly start: State;
  /** What runs have reached, and the design does not decide. Each ended its run. */
  readonly points: OpenPoint[] = [];
  readonly plan: Plan;
  readonly schedule: Schedule;
  readonly #setup: ScenarioSetup;
  readonly #brokenBy: ExpectationCheck;
  /** What follows each state that has only one turn. Many orders of a race end in the same such state. */
  readonly #forced = new Map<string, Advance | undefined>();

  constructor(plan: Plan, schedule: Schedule, setup: ScenarioSetup, world: World) {
    this.plan = plan;
    this.schedule = schedule;
    this.#setup = setup;
    this.#brokenBy = expectationCheckOf(schedule);
    const { calls } = schedule;
    this.start = this.#settled({
      world,
      phase: -1,
      threads: [],
      calls: calls.map(() => "pending"),
      returned: calls.map(() => ({})),
    });
  }

  hasFailed(state: State): boolean {
    return this.brokenIn(state) !== undefined;
  }

  brokenIn(state: State): Expectation | undefined {
    const isOver = this.#turnsFrom(state).length === 0;
    return this.#brokenBy({ calls: state.calls, sent: state.world.sent, isOver });
  }

  movesFrom(from: State): Move<State, Choice>[] {
    const moves: Move<State, Choice>[] = [];
    const turns = this.#turnsFrom(from);
    const known = this.points.length;
    for (const turn of turns) {
      try {
        const advance = this.#advanceToChoice(from, turn);
        // An optional job that finds nothing to do makes no other run.
        const isSame = ({ state }: Move<State, Choice>): boolean =>
          JSON.stringify(state) === JSON.stringify(advance?.state);
        if (advance !== undefined && !(turn < 0 && moves.some(isSame)))
          moves.push({ state: advance.state, event: { turn, events: advance.events } });
      } catch (error) {
        if (!(error instanceof Undecided)) throw error;
        this.points.push({ ...error.diagnostic, line: error.line });
      }
    }
    if (turns.length > 0 && moves.length === 0 && this.points.length === known)
      this.points.push({ rule: "calls-wait-forever", line: undefined });
    return moves;
  }

  #tasksOf({ phase }: State, thread: number): readonly Task[] {
    return this.schedule.phases[phase]?.[thread] ?? [];
  }

  #turnsFrom(state: State): number[] {
    const live: number[] = [];
    const others: number[] = [];
    state.threads.forEach(({ next, process, untilSeconds }, at) => {
      if ((process ?? untilSeconds) === undefined && next >= this.#tasksOf(state, at).length)
        return;
      live.push(at);
      if (process ? this.#mayCrash(process) : this.#isAtOptionalJob(state, at))
        others.push(-1 - at);
    });
    return live.concat(others);
  }

  #mayCrash({ call, program, at }: Process): boolean {
    if (call === undefined || this.schedule.calls[call]?.mayCrash !== true) return false;
    const { code = [], handedOffLines = [] } = this.plan.programs[program] ?? {};
    const it = code.slice(at).find((own) => "line" in own);
    return it === undefined || !handedOffLines.includes(it.line);
  }

  #isAtOptionalJob(state: State, at: number): boolean {
    const { next, process, untilSeconds } = state.threads[at] as Thread;
    const task = this.#tasksOf(state, at)[next];
    return (process ?? untilSeconds) === undefined && task?.kind === "job" && !!task.isOptional;
  }

  /** Starts the next phase once all threads have finished. */
  #settled(state: State): State {
    const threads = this.schedule.phases[state.phase + 1]?.map(() => ({ next: 0 }));
    if (threads === undefined || this.#turnsFrom(state).length > 0) return state;
    return this.#settled({ ...state, phase: state.phase + 1, threads });
  }

  /** Takes a turn, and then every turn that has no alternative. Undefined if the thread can only wait. */
  #advanceToChoice(from: State, turn: number): Advance | undefined {
    const first = this.#advance(from, turn);
    if (first === undefined) return undefined;
    const [only, other] = this.#turnsFrom(first.state);
    if (only === undefined || other !== undefined) return first;
    const key = JSON.stringify(first.state);
    if (!this.#forced.has(key) && !this.hasFailed(first.state))
      this.#forced.set(key, this.#advanceToChoice(first.state, only));
    const rest = this.#forced.get(key);
    return rest ? { state: rest.state, events: [...first.events, ...rest.events] } : first;
  }

  #advance(from: State, turn: number): Advance | undefined {
    const at = turn < 0 ? -1 - turn : turn;
    const { next: task, process: current } = from.threads[at] as Thread;
    if (turn >= 0 && this.#isAtOptionalJob(from, at)) {
      const threads = from.threads.with(at, { next: task + 1 });
      return { state: this.#settled({ ...from, threads }), events: [] };
    }
    const started = current === undefined ? this.#startTask(from, at) : { state: from, events: [] };
    const { state } = started;
    const thread = state.threads[at] as Thread;
    if (thread.process === undefined) return { ...started, state: this.#settled(state) };
    const running = new Turn(this.plan, state.world, thread.process);
    (turn < 0 && current !== undefined ? crash : takeTurn)(running);
    const { world, process, ended, events, isBlocked } = running;
    if (isBlocked && state === from) return undefined;
    const { call } = process;
    const next: State = {
      ...state,
      world,
      threads: state.threads.with(at, {
        ...thread,
        process: ended === undefined ? process : undefined,
      }),
      ...(ended !== undefined &&
        call !== undefined && {
          calls: state.calls.with(call, ended),
          returned: state.returned.with(call, this.#returnedBy(process)),
        }),
    };
    return { state: this.#settled(next), events: [...started.events, ...events] };
  }

  #startTask(state: State, at: number): Advance {
    const { next, untilSeconds } = state.threads[at] as Thread;
    if (untilSeconds !== undefined) return this.#advanceClock(state, at, untilSeconds);
    const task = this.#tasksOf(state, at)[next] as Task;
    const withThread = (process?: Process): State => ({
      ...state,
      threads: state.threads.with(at, { next: next + 1, process }),
    });
    if (task.kind === "clock")
      return this.#advanceClock(withThread(), at, state.world.nowSeconds + task.seconds);
    if (task.kind === "job") {
      const session = `job ${at}`;
      const given = {
        ...task.given,
        ...this.#newIds(task.program, `${state.phase}-${at}-${next}`),
      };
      return {
        state: withThread({ ...NEW_PROCESS, session, program: task.program, given }),
        events: [],
      };
    }
    const call = this.schedule.calls[task.call] as PlannedCall;
    const { program, follows, answers } = call;
    const message = messageFor(call, this.schedule, this.#setup, state);
    if (
      (follows !== undefined && state.calls[follows] !== "succeeded") ||
      (answers !== undefined && message === undefined)
    )
      return {
        state: { ...withThread(), calls: state.calls.with(task.call, "skipped") },
        events: [],
      };
    const given = {
      ...call.given,
      ...this.#newIds(program, String(task.call + 1)),
      ...state.returned[follows ?? -1],
      ...message?.values,
    };
    const started = withThread({
      ...NEW_PROCESS,
      session: `call ${task.call}`,
      program,
      call: task.call,
      given,
    });
    // Each call arrives a second after the one before it, unless both are in a race whose calls arrive at once.
    const startsPhase = state.threads.every((it) => it.next === 0);
    const isLater = call.isAtOnce ? startsPhase : state.phase > 0 || !startsPhase;
    const nowSeconds = state.world.nowSeconds + Number(isLater);
    const sent = state.world.sent.map((it): Sent =>
      it === message ? { ...it, isTaken: true } : it,
    );
    return { state: { ...started, world: { ...state.world, nowSeconds, sent } }, events: [] };
  }

  /** Moves the clock to a time, or only to the first delayed program that is due by then, and starts that. */
  #advanceClock(state: State, at: number, untilSeconds: number): Advance {
    const [timer, ...later] = state.world.timers;
    const due = timer !== undefined && timer.dueSeconds <= untilSeconds ? timer : undefined;
    const nowSeconds = Math.max(state.world.nowSeconds, due?.dueSeconds ?? untilSeconds);
    const world = { ...state.world, nowSeconds, ...(due && { timers: later }) };
    const { next } = state.threads[at] as Thread;
    const process = due && {
      ...NEW_PROCESS,
      session: `job ${at}`,
      program: due.program,
      given: due.given,
      read: due.read,
    };
    const threads = state.threads.with(at, { next, process, untilSeconds: due && untilSeconds });
    const result = { kind: "clock", seconds: nowSeconds - state.world.nowSeconds } as const;
    return { state: { ...state, world, threads }, events: [{ result, after: world }] };
  }

  #newIds(program: number, suffix: string): Values {
    const { newIds = [] } = this.plan.programs[program] ?? {};
    return Object.fromEntries(newIds.map((name) => [nameKey(name), [`id-${suffix}`]]));
  }

  /** The IDs that a call has made or chosen. The caller sends them with the request that follows. */
  #returnedBy(process: Process): Values {
    const { request, newIds = [] } = this.plan.programs[process.program] ?? {};
    const { inputs } = this.#setup;
    const chosen = Object.keys(inputs).filter((it) => inputs[it]?.returnedBy === request);
    return Object.fromEntries(
      [...newIds, ...chosen].map((name) => [nameKey(name), valuesOf(process, name)]),
    );
  }
}
