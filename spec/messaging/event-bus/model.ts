/** A naive bus: one array of jobs, searched from the front after every change. */
import type * as Stub from "../../../katas/messaging/event-bus/stub.ts";

type Handler = Stub.HandlerOptions & { readonly handle: Stub.Handle };

interface Job {
  readonly handler: Handler;
  readonly event: Stub.BusEvent;
  state: "ready" | "running" | "waiting";
  attempts: number;
  /** When its timeout or backoff ends. */
  dueMs?: number;
}

const TIMEOUT = new Error("timeout");

export class NaiveBus {
  /** Called when the rules leave open who gets a slot. */
  onTie = (): void => {};
  readonly #scheduler: Stub.Scheduler;
  readonly #handlers = new Set<Handler>();
  readonly #letters: Stub.DeadLetter[] = [];
  readonly #idlers: (() => void)[] = [];
  #jobs: Job[] = [];

  constructor(scheduler: Stub.Scheduler) {
    this.#scheduler = scheduler;
  }

  on(options: Stub.HandlerOptions, handle: Stub.Handle): () => void {
    const handler = { ...options, types: [...options.types], handle };
    this.#handlers.add(handler);
    return () => {
      this.#handlers.delete(handler);
      this.#jobs = this.#jobs.filter((job) => job.handler !== handler);
      this.#changed();
    };
  }

  publish(event: Stub.BusEvent): void {
    for (const handler of this.#handlers) {
      if (!handler.types.includes(event.type) && !handler.types.includes("*")) continue;
      this.#jobs.push({ handler, event, state: "ready", attempts: 0 });
    }
    this.#changed();
  }

  async idle(): Promise<void> {
    if (this.#jobs.length > 0) await new Promise<void>((resolve) => this.#idlers.push(resolve));
  }

  deadLetters(): Stub.DeadLetter[] {
    return this.#letters.map((letter) => ({ ...letter }));
  }

  #changed(): void {
    if (this.#jobs.length === 0) for (const resolve of this.#idlers.splice(0)) resolve();
    void Promise.resolve().then(() => {
      for (const handler of this.#handlers) {
        const heads = this.#headsOf(handler);
        const free = handler.concurrency - heads.filter(({ state }) => state === "running").length;
        const ready = heads.filter(({ state }) => state === "ready");
        for (const job of ready.slice(0, free)) this.#start(job);
      }
    });
  }

  /** The oldest job of each key. */
  #headsOf(handler: Handler): Job[] {
    const keys = new Set<string>();
    return this.#jobs.filter(
      (job) => job.handler === handler && !keys.has(job.event.key) && keys.add(job.event.key),
    );
  }

  #start(job: Job): void {
    const { handler, event } = job;
    const attempts = (job.attempts += 1);
    job.state = "running";
    const end = (failure?: { error: unknown }): void => {
      if (!this.#jobs.includes(job) || job.state !== "running" || job.attempts > attempts) return;
      if (failure && attempts <= handler.retries) {
        job.state = "waiting";
        this.#after(handler.backoffMs * 2 ** (attempts - 1), job, () => (job.state = "ready"));
      } else {
        if (failure) this.#letters.push({ handler: handler.name, event, attempts, ...failure });
        this.#jobs = this.#jobs.filter((other) => other !== job);
      }
      this.#changed();
    };
    if (handler.timeoutMs) this.#after(handler.timeoutMs, job, () => end({ error: TIMEOUT }));
    (async () => handler.handle(event, attempts))().then(
      () => end(),
      (error: unknown) => end({ error }),
    );
  }

  #after(delayMs: number, job: Job, callback: () => void): void {
    const dueMs = (job.dueMs = this.#scheduler.now() + delayMs);
    this.#scheduler.after(delayMs, () => {
      const heads = this.#headsOf(job.handler);
      const due = heads.filter((other) => other.dueMs === dueMs);
      const hasRivals = due.length > 1 && heads.length > job.handler.concurrency;
      if (hasRivals && due.some(({ state }) => state === "waiting")) this.onTie();
      callback();
      this.#changed();
    });
  }
}
