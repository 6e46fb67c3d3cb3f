import { BUILT } from "../../content/catalog/paths.ts";
import type { SpecPlan } from "../../content/model/outcome.ts";
import { ContainedProcess } from "./contained-process.ts";
import { LIMITS } from "./limits.ts";

/** A contained spec process that has started and is waiting for its plan. */
export class SpareWorker {
  readonly #process: ContainedProcess;
  #onRecord: (json: unknown) => void = () => {};

  constructor() {
    this.#process = new ContainedProcess({
      args: [BUILT.specWorker],
      heapMb: LIMITS.heapMb,
      rssMb: LIMITS.rssMb,
      readable: { paths: [] },
      outputBytes: LIMITS.outputBytes,
      ipc: true,
      onRecord: (json) => this.#onRecord(json),
    });
  }

  get isAlive(): boolean {
    const { exitCode, signalCode } = this.#process.child;
    return exitCode === null && signalCode === null;
  }

  begin(plan: SpecPlan, onRecord: (json: unknown) => void): ContainedProcess {
    this.#onRecord = onRecord;
    this.#process.begin(plan);
    return this.#process;
  }

  end(): void {
    this.#process.kill("exited");
  }
}
