import type { PythonRuntime } from "../sandbox-job.ts";

let received: PythonRuntime | undefined;

/** A sandbox has no files, so its frame hands it the runtime. */
export function receiveRuntime(runtime: PythonRuntime | undefined): void {
  received = runtime;
}

export async function readRuntime(): Promise<PythonRuntime> {
  if (received === undefined) throw new Error("this sandbox was not opened for Python");
  return received;
}
