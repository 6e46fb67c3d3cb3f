import type { ProcessEnd } from "./contained-process.ts";

/**
 * Missing an estimated deadline once proves nothing. The work then runs again in a fresh process,
 * and the timeout counts only if it happens at the same place.
 */
export async function withConfirmedTimeout<Run extends { readonly process: ProcessEnd }>(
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
