import type { PythonRuntime } from "../sandbox-job.ts";

let received: PythonRuntime | undefined;

/** A sandbox has no files, so its frame hands it the runtime. */
export function receiveRuntime(runtime: PythonRuntime | undefined): void {
  received = runtime;
}

export function readRuntime(): Record<"wasm" | "memory", Promise<Uint8Array>> {
  if (received === undefined) throw new Error("this sandbox was not opened for Python");
  return { wasm: Promise.resolve(received.wasm), memory: Promise.resolve(received.memory) };
}
