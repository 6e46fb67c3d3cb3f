import {
  type Failure,
  type PropertyResult,
  type Trace,
  unwrittenMethod,
} from "../../../graders/model/index.ts";
import { condenseTrace } from "../trace/condense-trace.ts";

export function isUnwritten({ failure }: PropertyResult): boolean {
  return unwrittenMethod(failure) !== undefined;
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
