import type { PoolWorker } from "vitest/node";
import type { ContainedProcess } from "./contained-process.ts";

/** The parts of a contained process that a pool needs. */
export type Contained = Pick<ContainedProcess, "child" | "ended" | "kill">;

/** vitest's pool interface (experimental in 4.1, so vitest is pinned) over a contained process. */
export function poolWorker(worker: Contained): PoolWorker {
  const { child } = worker;
  const wrappers = new Map<Listener, Listener>();
  const filtered = (callback: Listener): Listener => {
    const known = wrappers.get(callback);
    if (known !== undefined) return known;
    const wrapper: Listener = (message) => {
      if (!isRefused(message)) callback(message);
    };
    wrappers.set(callback, wrapper);
    return wrapper;
  };
  return {
    name: "kata",
    cacheFs: false,
    // vitest stops listening after the first error or exit event, so any later one would throw. It
    // therefore gets only one event: the exit.
    on: (event, callback) => {
      if (event === "message") child.on(event, filtered(callback));
      else if (event === "exit") child.once(event, callback);
    },
    off: (event, callback) => child.off(event, event === "message" ? filtered(callback) : callback),
    send: (message) => {
      // The process is killed instead of asked to stop, because it has nothing to clean up.
      if (isStop(message)) for (const wrapper of wrappers.values()) wrapper(STOPPED);
      // Writing to a process that just exited fails. Its exit event reports that.
      else if (child.connected) child.send(message, () => {});
    },
    deserialize: (data) => data,
    start: () =>
      child.exitCode === null && child.signalCode === null
        ? Promise.resolve()
        : Promise.reject(new Error("the worker is gone")),
    stop: async () => {
      worker.kill("exited");
      await worker.ended;
    },
    canReuse: () => false,
  };
}

type Listener = (message: unknown) => void;

const STOPPED = { type: "stopped", __vitest_worker_response__: true };

function isStop(message: unknown): boolean {
  return (message as { type?: unknown } | null)?.type === "stop";
}

/**
 * Requests that a worker may not make. vitest stores a test attachment by copying whatever file it
 * names, and this process is outside the sandbox.
 */
function isRefused(message: unknown): boolean {
  return (message as { m?: unknown } | null)?.m === "onTaskArtifactRecord";
}
