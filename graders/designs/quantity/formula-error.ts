import { UnreadableError } from "./unreadable-error.ts";

/** A formula cannot be parsed or evaluated. */
export class FormulaError extends UnreadableError {
  override readonly name = "FormulaError";
}
