import { BenchRecord, type DeclaredBudget } from "../../../model/bench.ts";
import type { ProcessEnd } from "./contained-process.ts";
import type { SpecWorker } from "./worker-port.ts";

/**
 * How long a worker may stay silent while loading, and while preparing and measuring a workload.
 */
const LOAD_MS = 30_000;
const WORKLOAD_MS = 20_000;
export const BENCH_HEAP_MB = 1_024;

type BenchWorker = Pick<SpecWorker, "deadline" | "kill" | "ended">;

export type Measurement = Extract<BenchRecord, { t: "measured" | "grown" | "counted" | "weighed" }>;

/** What one bench process found, however it ended. */
export interface BudgetMeasurement {
  readonly declared: readonly DeclaredBudget[];
  readonly measured: ReadonlyMap<string, Measurement>;
  /** Why a budget has no measurement, by ID. */
  readonly failed: ReadonlyMap<string, string>;
  /** The IDs of the budgets that a browser cannot judge. */
  readonly unmeasurable?: ReadonlySet<string>;
  /** Why the whole run failed, if it did not finish. */
  readonly broken?: string;
  /** Whether the attempt kept printing or logging. */
  readonly prints?: boolean;
  readonly process: ProcessEnd;
}

export type BudgetProgress =
  | { readonly kind: "started"; readonly budget: DeclaredBudget }
  | { readonly kind: "measured"; readonly measurement: Measurement };

/** Consumes the records in order and tracks what is running. */
export class BenchLog {
  #running: string | undefined;
  #ended = false;
  #isInvalid = false;
  #prints = false;
  #broken: string | undefined;
  #declared: readonly DeclaredBudget[] = [];
  readonly #measured = new Map<string, Measurement>();
  readonly #failed = new Map<string, string>();
  readonly #workloadMs: number;
  readonly #onProgress: ((progress: BudgetProgress) => void) | undefined;

  constructor(onProgress: ((progress: BudgetProgress) => void) | undefined, slowdown = 1) {
    this.#workloadMs = slowdown * WORKLOAD_MS;
    this.#onProgress = onProgress;
  }

  /** Takes one record, and renews the worker's deadline. */
  receive(json: unknown, worker: BenchWorker): void {
    if (this.#isInvalid) return;
    const { data, error } = BenchRecord.safeParse(json);
    this.#add(data ?? { t: "bench-failed", message: String(error) });
    this.#isInvalid = data === undefined;
    if (this.#isInvalid) worker.kill("exited");
    else worker.deadline(this.#running === undefined ? LOAD_MS : this.#workloadMs);
  }

  /** Waits for the worker to end, or ends it on `signal`. */
  async follow(worker: BenchWorker, signal: AbortSignal | undefined): Promise<BudgetMeasurement> {
    const abort = (): void => worker.kill("aborted");
    signal?.addEventListener("abort", abort, { once: true });
    if (signal?.aborted === true) abort();
    worker.deadline(LOAD_MS);
    const end = await worker.ended;
    signal?.removeEventListener("abort", abort);
    return this.#conclude(end);
  }

  #add(record: BenchRecord): void {
    switch (record.t) {
      case "declared":
        this.#declared = record.budgets;
        break;
      case "started": {
        this.#running = record.id;
        const budget = this.#declared.find(({ id }) => id === record.id);
        if (budget) this.#onProgress?.({ kind: "started", budget });
        break;
      }
      case "measured":
      case "grown":
      case "counted":
      case "weighed":
        this.#running = undefined;
        this.#measured.set(record.id, record);
        this.#onProgress?.({ kind: "measured", measurement: record });
        break;
      case "bench-failed":
        this.#running = undefined;
        if (record.id === undefined) this.#broken = record.message;
        else this.#failed.set(record.id, record.message);
        break;
      case "prints":
        this.#prints = true;
        break;
      case "alive":
        break;
      case "end":
        this.#ended = true;
        break;
    }
  }

  /** Blames an early end on the budget that was running. */
  #conclude(process: ProcessEnd): BudgetMeasurement {
    const running = this.#running;
    const found = {
      declared: this.#declared,
      measured: this.#measured,
      failed: this.#failed,
      prints: this.#prints,
      process,
    };
    if (this.#ended) return found;
    const why = this.#broken ?? describeEnd(process, this.#workloadMs);
    if (running !== undefined) this.#failed.set(running, why);
    return { ...found, broken: why };
  }
}

function describeEnd({ reason, doubt, code, signal }: ProcessEnd, workloadMs: number): string {
  switch (reason) {
    case "exited":
      return `the process ended early with ${signal ?? `code ${code}`}`;
    case "timed-out":
      return doubt === undefined
        ? `there was no result within ${workloadMs / 1000} s`
        : "the machine was too busy to finish it";
    case "memory-limit":
      return `it needs more than ${BENCH_HEAP_MB} MB`;
    case "output-limit":
      return "it prints too much";
    case "aborted":
      return "it was stopped";
  }
}
