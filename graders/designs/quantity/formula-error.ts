/** Why a formula cannot be parsed or evaluated. The message is shown to its author. */
export class FormulaError extends Error {
  override readonly name = "FormulaError";
}
