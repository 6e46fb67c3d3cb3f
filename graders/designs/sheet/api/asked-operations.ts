import type { Operation, System } from "../../task/system.ts";
import { CURSOR, IDEMPOTENCY_KEY, PAGE_SIZE } from "./roles.ts";

const ofRounds = new WeakMap<readonly Operation[], readonly Operation[]>();

/** A system's operations. A round requires only those of its core requests, or else the first. */
export function askedOperations(
  { operations, design }: System,
  isRound: boolean,
): readonly Operation[] {
  const core = design?.coreRequests?.map((id) => design.requests[id]?.operation);
  if (!isRound || core === undefined) return operations;
  const required = operations.filter((it) => it.required);
  const served = required.filter(({ id }) => core.includes(id));
  const asked = served.length > 0 ? served : required.slice(0, 1);
  const result =
    ofRounds.get(operations) ?? operations.map((it) => ({ ...it, required: asked.includes(it) }));
  ofRounds.set(operations, result);
  return result;
}

/** The required operations as a sheet lists them, each with the rules that hold only for some. */
export function operationList(operations: readonly Operation[]): string {
  return operations
    .filter(({ required }) => required)
    .map(({ label, essentials: { takes = {}, mayRepeat, refuses = {} } = {} }) => {
      const rules = [
        (IDEMPOTENCY_KEY in takes || mayRepeat === true) && "safe to retry",
        (CURSOR in takes || PAGE_SIZE in takes) && "one page at a time",
        "card" in refuses && "no card number",
        "price" in refuses && "the server sets the price",
        "whole" in refuses && "never the whole content at once",
      ].filter((it) => it !== false);
      const marks = rules.length === 0 ? "" : ` (${rules.join(", ")})`;
      return label.charAt(0).toLowerCase() + label.slice(1) + marks;
    })
    .join("; ");
}
