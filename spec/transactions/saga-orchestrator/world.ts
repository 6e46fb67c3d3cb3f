/** The log and the services as one process after another sees them, with crashes and a timeline. */
import { holds } from "kata/harness";
import type { Stage } from "kata/harness/async";
import type * as Stub from "../../../katas/transactions/saga-orchestrator/stub.ts";
import { MemoryLog } from "./memory-log.ts";
import { ANSWER_MS, type Fault, type Scenario } from "./scenario.ts";
import { Services } from "./services.ts";

export interface Process {
  readonly orchestrator: Stub.SagaOrchestrator;
  isAlive: boolean;
}

export interface Saga {
  readonly services: Services;
  /** As the model tells them. */
  readonly calls: string[];
  openCalls: number;
  /** After a rejected append, until it is run again. */
  isStopped: boolean;
  /** The latest action, and the length of the log at that time. */
  lastAction: { readonly index: number; readonly records: number };
}

const never = (): Promise<never> => new Promise(() => {});

export class World {
  readonly log = new MemoryLog();
  readonly logError = new Error("the log is unreachable");
  readonly sagas: ReadonlyMap<string, Saga>;
  /** The first broken rule. It is not thrown at the subject, which would retry. */
  broken: { readonly error: unknown } | undefined;
  readonly #subject: typeof Stub;
  readonly #scenario: Scenario;
  readonly #stage: Stage;
  readonly #faults: Fault[];
  #calls = 0;

  constructor(subject: typeof Stub, scenario: Scenario, stage: Stage) {
    this.#subject = subject;
    this.#scenario = scenario;
    this.#stage = stage;
    this.#faults = [...(scenario.faults ?? [])];
    const start = (id: string): Saga => ({
      services: new Services(id, scenario.steps),
      calls: [],
      openCalls: 0,
      isStopped: false,
      lastAction: { index: -1, records: 0 },
    });
    this.sagas = new Map(scenario.sagas.map((id) => [id, start(id)]));
  }

  tell(text: string): void {
    if (!this.broken) this.#stage.story.push(`at ${this.#stage.scheduler.now()} ms: ${text}`);
  }

  boot(): Process {
    const { maxAttempts, backoffMs, caller } = this.#scenario;
    const time = this.#stage.scheduler;
    const log: Stub.SagaLog = {
      append: (id, record) => this.#append(process, id, JSON.stringify(record)),
      read: (id) => this.#send(process, () => this.log.read(id)),
      open: () => this.#send(process, () => this.log.open()),
    };
    const steps = this.#scenario.steps.map(({ name }, i): Stub.Step => ({
      name,
      action: (...args) => this.#serve(process, "act", i, args),
      compensate: async (...args) => void (await this.#serve(process, "undo", i, args)),
    }));
    const scheduler: Stub.Scheduler = {
      now: () => time.now(),
      after: (ms, callback) => time.after(ms, () => process.isAlive && !this.broken && callback()),
    };
    const options = { steps, log, scheduler, maxAttempts, backoffMs };
    const process: Process = {
      orchestrator: new this.#subject.SagaOrchestrator(options),
      isAlive: true,
    };
    if (caller === "overwrites its options after passing them") {
      Object.assign(options, { maxAttempts: 1, backoffMs: 1 });
      for (const step of steps.splice(0)) Object.assign(step, { name: "overwritten" });
    }
    for (const saga of this.sagas.values()) saga.openCalls = 0;
    return process;
  }

  /** One call to the outside. A process that is dead, or has broken a rule, gets no answer. */
  async #send<T>(process: Process, effect: () => T, appendingTo?: string): Promise<T> {
    await this.#stage.interleaving.point("a call");
    if (!process.isAlive || this.broken) return never();
    this.#calls += 1;
    const due = this.#faults.findIndex(
      ({ atCall, kind }) =>
        atCall <= this.#calls && (kind === "crash" || appendingTo !== undefined),
    );
    const [fault] = due < 0 ? [] : this.#faults.splice(due, 1);
    try {
      holds(this.#calls < 5_000, "the number of calls", "the saga ends", "5,000 so far");
      if (fault === undefined) return effect();
      if (fault.isAfterEffect) effect();
    } catch (error) {
      this.broken = { error };
      return never();
    }
    if (fault.kind === "append rejects") {
      this.tell(
        `${appendingTo}: append rejects ${fault.isAfterEffect ? "after" : "before"} its effect`,
      );
      const saga = this.sagas.get(appendingTo!)!;
      saga.isStopped = saga.services.isInterrupted = true;
      throw this.logError;
    }
    this.tell(
      `the orchestrator crashes ${fault.isAfterEffect ? "before it hears the answer" : "before its next call arrives"}`,
    );
    process.isAlive = false;
    for (const { services } of this.sagas.values()) services.isInterrupted = true;
    return never();
  }

  async #append(process: Process, id: string, text: string): Promise<void> {
    const saga = this.sagas.get(id);
    const effect = (): void => {
      this.tell(`${id}: the log accepts ${text.length > 70 ? `${text.slice(0, 70)}…` : text}`);
      holds(!this.log.isClosed(id), `the log of ${id}`, "nothing after it is closed", "a record");
      this.log.append(id, text);
    };
    if (saga) saga.openCalls += 1;
    try {
      await this.#send(process, effect, id);
    } finally {
      if (saga) saga.openCalls -= 1;
    }
  }

  async #serve(
    process: Process,
    kind: "act" | "undo",
    index: number,
    args: readonly unknown[],
  ): Promise<Stub.Json> {
    const key = String(args[2]);
    const id =
      this.#scenario.sagas.find((one) => key.startsWith(`${one}/`)) ?? this.#scenario.sagas[0]!;
    const saga = this.sagas.get(id)!;
    const label = `${kind === "undo" ? "undo " : ""}${this.#scenario.steps[index]!.name}`;
    const isAlone = (saga.openCalls += 1) === 1;
    const records = this.log.lengthOf(id);
    const answer = await this.#send(process, () => {
      this.tell(`${id}: ${label} is called`);
      saga.calls.push(`${label} at ${this.#stage.scheduler.now()} ms`);
      holds(isAlone, label, "waits for the saga's earlier calls and appends", "one is still open");
      const hasStopped = saga.isStopped || this.log.isClosed(id);
      holds(!hasStopped, label, "not called, as the saga has stopped", "called");
      const isRetry = kind === "act" && index === saga.lastAction.index;
      const last = this.#scenario.steps[saga.lastAction.index]?.name;
      const record = kind === "undo" ? "the decision to compensate" : `the output of ${last}`;
      const expected = `it has accepted ${last ? record : "the input"}`;
      const isLogged = isRetry || records > saga.lastAction.records;
      holds(isLogged, `the log of ${id} before ${label}`, expected, "it has no new record");
      if (kind === "act") saga.lastAction = { index, records };
      return saga.services[kind](index, args);
    });
    if (id === this.#scenario.stuck) return never();
    await new Promise<void>((resolve) => this.#stage.scheduler.after(ANSWER_MS, resolve));
    if (!process.isAlive) return never();
    saga.openCalls -= 1;
    this.tell(`${id}: ${label} ${answer}`);
    if (answer === "succeeds") return saga.services.outputOf(index);
    const isDefinite = answer === "is refused" || (answer === "fails" && index % 2 === 0);
    throw isDefinite ? definiteFailure(this.#subject, answer) : new Error(answer);
  }
}

/** An attempt may give its error class a constructor that takes something else than a message. */
function definiteFailure({ DefiniteFailure }: typeof Stub, message: string): Error {
  try {
    return new DefiniteFailure(message);
  } catch {
    return Reflect.construct(Error, [message], DefiniteFailure) as Error;
  }
}
