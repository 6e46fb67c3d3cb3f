import type { Failure } from "./outcome.ts";

const UNWRITTEN =
  /^(?:(?:threw|rejects with|rejected with) Error: unimplemented|raise[ds] NotImplementedError): (.+)$/;

/** The method that still throws the stub's error, if that is all that failed. */
export function unwrittenMethod(failure: Failure | undefined): string | undefined {
  return UNWRITTEN.exec(failure?.actual ?? "")?.[1];
}
