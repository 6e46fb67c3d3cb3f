import { startWorker } from "./start-worker.ts";
import type { SpecWorker } from "./worker-port.ts";

/** Keeps a worker ready before a grade, and between consecutive grades. Close it after the last one. */
export class WarmSpec {
  readonly #isForOneGrade: boolean;
  #spare: SpecWorker | undefined;

  constructor({ isForOneGrade = false }: { readonly isForOneGrade?: boolean } = {}) {
    this.#isForOneGrade = isForOneGrade;
  }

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

  /** Starts the next grade's worker, if there will be such a grade. */
  async endGrade(): Promise<void> {
    if (this.#isForOneGrade) await this.close();
    else this.prepareWorker();
  }

  /** Stops the spare worker. */
  async close(): Promise<void> {
    const spare = this.takeWorker();
    spare?.kill("exited");
    await spare?.ended;
  }
}
