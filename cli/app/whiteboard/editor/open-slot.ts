import { type Clause, clausesFor, type Sentence } from "../../../../graders/designs/index.ts";
import type { StepFocus } from "../state/editor-focus.ts";

/** The slot of a step's sentence whose picker is open. `part` is the part of a transaction. */
export type OpenSlot = { readonly part: number } & (
  | { readonly kind: "caller" | "verb" | "target" | "note" | "status" | "consumer" }
  /** Without an index, the value is new. */
  | { readonly kind: "set" | "where"; readonly index?: number }
  | { readonly kind: "clause"; readonly clause: Clause }
  | { readonly kind: "more"; readonly filter?: string }
);

/** The slot that opens with a step: the one that kata asks about, or the blank that an action has left. */
export function slotFor({ parts }: Sentence, { part = 0, opens }: StepFocus): OpenSlot | undefined {
  const own = parts[part]?.part;
  if (own === undefined || opens === undefined) return undefined;
  if (opens === "set" || opens === "where" || opens === "consumer") return { kind: opens, part };
  const clause = clausesFor(own).find(({ attribute }) => attribute === opens);
  return clause && { kind: "clause", part, clause };
}
