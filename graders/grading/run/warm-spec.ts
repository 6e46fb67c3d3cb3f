import { SpareWorker } from "./spare-worker.ts";

/** Keeps a worker ready between consecutive grades. Close it after the last one. */
export class WarmSpec {
  #spare: SpareWorker | undefined;

  /** The prepared worker, if there is one and it is still alive. */
  takeWorker(): SpareWorker | undefined {
    const spare = this.#spare;
    this.#spare = undefined;
    return spare?.isAlive === true ? spare : undefined;
  }

  /** Starts a worker for the next grade. */
  prepareWorker(): void {
    this.#spare ??= new SpareWorker();
  }

  /** Stops the spare worker. */
  async close(): Promise<void> {
    await this.takeWorker()?.end();
  }
}
