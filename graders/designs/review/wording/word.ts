import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Face, Message } from "../../text/message.ts";
import { CATALOG } from "./catalog.ts";

/** Word a diagnostic only to show it. To decide something, look at its rule and parameters. */
export function messageOf({ rule, params }: Diagnostic): Message {
  return (CATALOG[rule] as (params: unknown) => Message)(params);
}

/** What happens, and why it matters. It is the same in every face. */
export function statementOf(diagnostic: Diagnostic): string {
  const { where, what, why } = messageOf(diagnostic);
  const { note } = diagnostic;
  return joined(where === undefined ? what : `${where}: ${what}`, why, note && statementOf(note));
}

/** The statement, and how to act on it in this face. */
export function textOf(diagnostic: Diagnostic, face: Face): string {
  return joined(statementOf(diagnostic), actionOf(diagnostic, face));
}

/** The hint, and how to act on it in this face. It is empty if the rule has neither. */
export function adviceOf(diagnostic: Diagnostic, face: Face): string {
  return joined(...new Set([messageOf(diagnostic).hint, actionOf(diagnostic, face)]));
}

function actionOf(diagnostic: Diagnostic, face: Face): string {
  const { note } = diagnostic;
  return joined(messageOf(diagnostic).action?.[face], note && actionOf(note, face));
}

function joined(...sentences: readonly (string | undefined)[]): string {
  return sentences.filter(Boolean).join(" ");
}
