import fc from "fast-check";
import type { Guard } from "./runner.ts";

/*
 * fast-check walks from input to input. A path identifies one input: the run number, followed by
 * the index of each shrunk input that also failed. Given a path, fast-check starts there and
 * continues.
 */

/** Reports each input's path before it runs, and each failure, on a walk that starts at `from`. */
export function reportingPaths(
  guard: Guard,
  from: string,
  onRun: (path: string) => void,
  onFail: () => void = () => {},
): Guard {
  const path = from.split(":").map(Number);
  const pass = (): void => void (path[path.length - 1]! += 1);
  const fail = (error: unknown): void => {
    if (fc.PreconditionFailure.isFailure(error)) return pass();
    path.push(0);
    onFail();
  };
  return (body, input) => {
    onRun(path.join(":"));
    try {
      const result = guard(body, input);
      if (result instanceof Promise) result.then(pass, fail);
      else pass();
      return result;
    } catch (error) {
      fail(error);
      throw error;
    }
  };
}

/** Returns the input at a path without running it, or undefined if the path is invalid. */
export async function inputAt(
  property: (guard: Guard) => fc.IRawProperty<[unknown]>,
  parameters: fc.Parameters<[unknown]> & { readonly path: string },
): Promise<[unknown] | undefined> {
  const failImmediately: Guard = () => {
    throw new Error("this is the one");
  };
  try {
    const walked = await fc.check(property(failImmediately), { ...parameters, endOnFailure: true });
    return walked.counterexample ?? undefined;
  } catch {
    return undefined;
  }
}
