import { CannotRun } from "../values/value.ts";

/** Stops at what Redis would answer with an error, or where kata does not know its answer. `blame` names the code. */
export function check(isValid: boolean): asserts isValid {
  if (!isValid) throw new CannotRun("");
}

/** Runs `action`, and names `code` as the cause of a failed `check`, unless a part of that code is named already. */
export function blame<T>(code: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw error instanceof CannotRun && error.message === "" ? new CannotRun(code) : error;
  }
}
