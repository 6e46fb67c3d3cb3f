import { startWorker } from "./start-worker.ts";
import type { SpecWorker } from "./worker-port.ts";

/** Keeps a worker ready between consecutive grades. Close it after the last one. */
export class WarmSpec {
  #spare: SpecWorker | undefined;

  /** The prepared worker, if there is one and it is still alive. */
  takeWorker(): SpecWorker | undefined {
    const spare = this.#spare;
    this.#spare = undefined;
    return spare?.isAlive === true ? spare : undefined;
  }

  /** Starts a worker for the next grade. */
  prepareWorker(): void {
    this.#spare ??= startWorker();
  }

  /** Stops the spare worker. */
  async close(): Promise<void> {
    const spare = this.takeWorker();
    spare?.kill("exited");
    await spare?.ended;
  }
}
