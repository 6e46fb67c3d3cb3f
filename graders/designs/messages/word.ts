import { CATALOG } from "./catalog.ts";
import type { Diagnostic } from "./diagnostic.ts";
import type { Face, Message } from "./message.ts";

/** Word a diagnostic only to show it. To decide something, look at its rule and parameters. */
export function messageOf({ rule, params }: Diagnostic): Message {
  return (CATALOG[rule] as (params: unknown) => Message)(params);
}

/** What happens, why it matters, and how to act on it in this face. */
export function textOf(diagnostic: Diagnostic, face: Face): string {
  const { what, why, action } = messageOf(diagnostic);
  return [what, why, action?.[face]].filter((part) => part !== undefined).join(" ");
}
