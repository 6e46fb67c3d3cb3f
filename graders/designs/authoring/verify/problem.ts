import type { Place } from "../../task/definition-text.ts";

/** A line of a file in the folder beside the definition. */
export interface LineBeside {
  /** The file's path in that folder, such as `right/queue.md`. */
  readonly name: string;
  readonly line: number;
}

/** A finding whose path has not been looked up yet. */
export interface Problem {
  readonly check: string;
  readonly place: Place | LineBeside;
  readonly message: string;
  readonly fix: string;
  /** For a fault of the answer, the part of the definition that may be at fault instead. */
  readonly demandedAt?: Place;
  /** It is shown to the author, but does not fail the verification. */
  readonly isRemark?: true;
}

/** The line of a file that begins with a field such as `fails:`, or else its first line. */
export function lineOfField(name: string, text: string, field: string): LineBeside {
  const index = text.split("\n").findIndex((line) => line.startsWith(`${field}:`));
  return { name, line: Math.max(0, index) + 1 };
}
