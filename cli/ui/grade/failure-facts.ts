import type { Failure, PropertyResult, Trace } from "../../../graders/model/index.ts";
import { condenseTrace } from "../trace/condense-trace.ts";

const UNWRITTEN =
  /^(?:(?:threw|rejects with|rejected with) Error: unimplemented|raise[ds] NotImplementedError): (.+)$/;

export function isUnwritten({ failure }: PropertyResult): boolean {
  return unwrittenMethod(failure) !== undefined;
}

/** The method that still throws the stub's error, if that is all that failed. */
export function unwrittenMethod(failure: Failure | undefined): string | undefined {
  return UNWRITTEN.exec(failure?.actual ?? "")?.[1];
}

/** The part of a script's input that its steps do not show. */
export function setupOf(input: string | undefined): string | undefined {
  return /^\{"?setup"?: ?([\s\S]*?), ?"?steps"?: ?\[/.exec(input ?? "")?.[1];
}

/** The optional fields that a counterexample does without, each with its default. */
export function leftOutText({ leftOut }: PropertyResult): string | undefined {
  return leftOut
    ?.map((field) =>
      field.default === undefined ? field.name : `${field.name} (default: ${field.default})`,
    )
    .join(", ");
}

/** The events of a cluster that matter for its failure. */
export function shortTrace(
  { story, what, expected = "", actual = "" }: Failure,
  maxRows?: number,
): Trace | undefined {
  return story && condenseTrace(story, `${what} ${expected} ${actual}`, maxRows);
}
