import type { Diagnostic } from "../../text/diagnostic.ts";
import { CATALOG } from "./catalog.ts";
import { messageOf, textOf } from "./word.ts";

/**
 * A replacer for `JSON.stringify` that gives every diagnostic its `text` and `hint`. Released reports have the
 * same words as `ask` in a question, and as `message` in a problem.
 */
export function withTexts(_key: string, value: unknown): unknown {
  if (isEstimate(value))
    return { ...value, notes: value.diagnostics.map((it) => textOf(it, "terminal")) };
  if (!isDiagnostic(value)) return value;
  const text = textOf(value, "terminal");
  return {
    ...value,
    ownParams: undefined,
    // These findings have not happened, so they have no parameters to word.
    mayHide: undefined,
    text,
    hint: messageOf(value).hint,
    ...("choices" in value && { ask: text }),
    ...("severity" in value && { message: text }),
  };
}

/** Released reports have an estimate's diagnostics as plain strings. */
function isEstimate(value: unknown): value is { readonly diagnostics: readonly Diagnostic[] } {
  return typeof value === "object" && value !== null && "diagnostics" in value && "answer" in value;
}

function isDiagnostic(value: unknown): value is Diagnostic {
  return (
    typeof value === "object" &&
    value !== null &&
    "rule" in value &&
    typeof value.rule === "string" &&
    Object.hasOwn(CATALOG, value.rule)
  );
}
