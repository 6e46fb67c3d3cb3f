import type { ProcessEnd } from "./contained-process.ts";

/**
 * Where a deadline is only estimated, missing it once proves nothing. The work then runs again in a fresh
 * process, and the timeout counts only if it happens at the same place.
 */
export async function confirmingTimeout<Run extends { readonly process: ProcessEnd }>(
  run: () => Promise<Run>,
  placeOf: (run: Run) => string,
): Promise<Run> {
  const first = await run();
  if (first.process.doubt !== "estimated") return first;
  const second = await run();
  const { doubt, ...process } = second.process;
  const isRepeated = doubt === "estimated" && placeOf(first) === placeOf(second);
  return isRepeated ? { ...second, process } : second;
}
