import {
  type Clause,
  clausesFor,
  type Sentence,
  type TestClause,
} from "../../../../graders/editor/index.ts";
import type { StepFocus } from "../state/editor-focus.ts";

/** `index` counts the clause's comparisons. If it is omitted, one is added. `joint` adds one beside it instead. */
export interface ValueSlot {
  readonly kind: TestClause;
  readonly part: number;
  readonly index?: number;
  readonly joint?: "and" | "or";
}

/** A slot of a Redis command. `index` is the position of an argument, and 1 for the key. */
export interface CommandSlot {
  readonly kind: "command" | "argument" | "existence" | "expiry";
  readonly part: number;
  readonly index?: number;
}

/** The slot of a step's sentence whose picker is open. `part` is the index of the operation in a transaction. */
export type OpenSlot = { readonly part: number } & (
  | { readonly kind: "caller" | "verb" | "target" | "note" | "status" | "consumer" }
  | { readonly kind: "action" | "checkAction" }
  | ValueSlot
  | CommandSlot
  | { readonly kind: "clause"; readonly clause: Clause }
  | { readonly kind: "more"; readonly filter?: string }
);

/** The slot whose picker opens with the step: an attribute that kata asks about, or that an action left unset. */
export function slotFor({ parts }: Sentence, { part = 0, opens }: StepFocus): OpenSlot | undefined {
  const own = parts[part]?.part;
  if (own === undefined || opens === undefined) return undefined;
  if (opens === "set" || opens === "where" || opens === "consumer" || opens === "command")
    return { kind: opens, part };
  const clause = clausesFor(own).find(({ attribute }) => attribute === opens);
  return clause && { kind: "clause", part, clause };
}
