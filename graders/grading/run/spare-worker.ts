import { BUILT } from "../../content/catalog/paths.ts";
import type { SpecJob } from "../../content/model/spec-job.ts";
import { ContainedProcess } from "./contained-process.ts";
import { LIMITS } from "./limits.ts";

/** A contained spec process that has started and is waiting for its job. */
export class SpareWorker {
  readonly #process: ContainedProcess;
  #onRecord: (json: unknown) => void = () => {};

  constructor() {
    this.#process = new ContainedProcess({
      args: ["--experimental-vm-modules", BUILT.specWorker],
      heapMb: LIMITS.heapMb,
      rssMb: LIMITS.rssMb,
      readable: { paths: [] },
      outputBytes: LIMITS.outputBytes,
      onRecord: (json) => this.#onRecord(json),
    });
  }

  get isAlive(): boolean {
    const { exitCode, signalCode } = this.#process.child;
    return exitCode === null && signalCode === null;
  }

  begin(job: SpecJob, onRecord: (json: unknown) => void): ContainedProcess {
    this.#onRecord = onRecord;
    this.#process.begin(job);
    return this.#process;
  }

  async end(): Promise<void> {
    this.#process.kill("exited");
    await this.#process.ended;
  }
}
