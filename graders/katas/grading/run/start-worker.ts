import { BUILT } from "../../catalog/paths.ts";
import { ContainedProcess } from "./contained-process.ts";
import { schedulingOf } from "./deadline.ts";
import { LIMITS } from "./limits.ts";
import type { SpecWorker } from "./worker-port.ts";

export const SPEC_FLAGS: readonly string[] = ["--experimental-vm-modules"];

/** Starts a contained process for one spec. */
export function startWorker(): SpecWorker {
  let onRecord: (json: unknown) => void = () => {};
  const contained = new ContainedProcess({
    args: [...SPEC_FLAGS, BUILT.specWorker],
    heapMb: LIMITS.heapMb,
    rssMb: LIMITS.rssMb,
    readable: { paths: [] },
    outputBytes: LIMITS.outputBytes,
    onRecord: (json) => onRecord(json),
  });
  const { child, ended } = contained;
  return {
    ended,
    scheduling: schedulingOf(child.pid),
    get isAlive() {
      return child.exitCode === null && child.signalCode === null;
    },
    begin(job, listener) {
      onRecord = listener;
      contained.begin(job);
    },
    deadline: (ms) => contained.deadline(ms),
    kill: (reason) => contained.kill(reason),
  };
}
