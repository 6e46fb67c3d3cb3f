/**
 * Two heaps: jobs that wait, by due time, and jobs that run, by the deadline of their lease. Calls first
 * fail the leases that have expired, each as of its own deadline, so it never matters when we notice.
 *
 * Cost: O(log n) amortized per call.
 * Invariant: every job is in exactly one heap, and has a token exactly while it is in `#running`.
 */
import { Heap } from "kata/kit";
import type { Lease, SchedulerOptions } from "../../../katas/concurrency/job-scheduler/stub.ts";

interface Job {
  readonly id: string;
  readonly order: number;
  readonly everyMs: number | undefined;
  slotMs: number;
  /** When it is due or, while it runs, when its lease expires. */
  atMs: number;
  failures: number;
  token?: string | undefined;
}

export class JobScheduler {
  readonly #options: SchedulerOptions;
  readonly #jobs = new Map<string, Job>();
  readonly #leases = new Map<string, Job>();
  readonly #waiting = new Heap<Job>((a, b) => a.atMs - b.atMs || a.order - b.order);
  readonly #running = new Heap<Job>((a, b) => a.atMs - b.atMs);
  #serial = 0;

  constructor(options: SchedulerOptions) {
    requireInteger("leaseMs", options.leaseMs, 1, 1e10);
    requireInteger("retryMs", options.retryMs, 0, 1e10);
    requireInteger("maxAttempts", options.maxAttempts, 1, 10);
    this.#options = { ...options };
  }

  add(id: string, runAtMs: number, everyMs?: number): boolean {
    requireInteger("runAtMs", runAtMs, 0, 1e14);
    if (everyMs !== undefined) requireInteger("everyMs", everyMs, 1, 1e10);
    this.#catchUp();
    if (this.#jobs.has(id)) return false;
    const job = { id, order: this.#serial++, everyMs, slotMs: runAtMs, atMs: runAtMs, failures: 0 };
    this.#jobs.set(id, job);
    this.#waiting.add(job);
    return true;
  }

  cancel(id: string): boolean {
    this.#catchUp();
    const job = this.#jobs.get(id);
    if (job === undefined) return false;
    this.#endLease(job);
    this.#waiting.delete(job);
    return this.#jobs.delete(id);
  }

  poll(): Lease | null {
    const nowMs = this.#catchUp();
    const job = this.#waiting.peek();
    if (job === undefined || job.atMs > nowMs) return null;
    this.#waiting.pop();
    if (job.failures === 0) job.slotMs = latestSlot(job, nowMs);
    job.token = `lease-${this.#serial++}`;
    this.#leases.set(job.token, job);
    this.#renew(job, nowMs);
    return {
      token: job.token,
      jobId: job.id,
      scheduledForMs: job.slotMs,
      attempt: job.failures + 1,
    };
  }

  heartbeat(token: string): boolean {
    return this.#withLease(token, (job, nowMs) => this.#renew(job, nowMs));
  }

  complete(token: string): boolean {
    return this.#withLease(token, (job, nowMs) => this.#endRun(job, nowMs));
  }

  fail(token: string): boolean {
    return this.#withLease(token, (job, nowMs) => this.#failAttempt(job, nowMs));
  }

  #withLease(token: string, act: (job: Job, nowMs: number) => void): boolean {
    const nowMs = this.#catchUp();
    const job = this.#leases.get(token);
    if (job !== undefined) act(job, nowMs);
    return job !== undefined;
  }

  /** Fails the attempts whose leases have expired, and returns the current time. */
  #catchUp(): number {
    const nowMs = this.#options.clock.now();
    while ((this.#running.peek()?.atMs ?? Infinity) <= nowMs) {
      const expired = this.#running.peek()!;
      this.#failAttempt(expired, expired.atMs);
    }
    return nowMs;
  }

  #renew(job: Job, nowMs: number): void {
    job.atMs = nowMs + this.#options.leaseMs;
    this.#running.add(job);
  }

  #failAttempt(job: Job, failedAtMs: number): void {
    job.failures += 1;
    if (job.failures === this.#options.maxAttempts) return this.#endRun(job, failedAtMs);
    this.#endLease(job);
    job.atMs = failedAtMs + this.#options.retryMs * 2 ** (job.failures - 1);
    this.#waiting.add(job);
  }

  #endRun(job: Job, endedAtMs: number): void {
    this.#endLease(job);
    if (job.everyMs === undefined) {
      this.#jobs.delete(job.id);
      return;
    }
    job.failures = 0;
    job.atMs = latestSlot(job, endedAtMs) + job.everyMs;
    this.#waiting.add(job);
  }

  #endLease(job: Job): void {
    if (job.token === undefined) return;
    this.#running.delete(job);
    this.#leases.delete(job.token);
    job.token = undefined;
  }
}

/** The job's last slot at or before `ms`. */
function latestSlot({ slotMs, everyMs }: Job, ms: number): number {
  return everyMs === undefined ? slotMs : ms - ((ms - slotMs) % everyMs);
}

function requireInteger(name: string, value: number, min: number, max: number): void {
  if (!Number.isInteger(value) || value < min || value > max) {
    throw new RangeError(`${name} must be an integer from ${min} to ${max}, got ${value}`);
  }
}
