import { readColumnValues, UNKNOWN_VALUE } from "../../designs/problem/column-values.ts";
import type { LinePart, StepLine } from "./step-line.ts";

/**
 * Merges new clauses into a step. The attributes of the first part of `added` go onto the
 * step's part at index `at`. Any other parts of `added` are appended.
 */
export function addClauses(old: StepLine, added: StepLine, at = 0): StepLine {
  const [first, ...further] = added.parts;
  const parts = old.parts.map((part, index) =>
    index === at && first
      ? {
          ...part,
          attributes: withAttributes(part, first.attributes),
          addedWords: first.addedWords,
          statement: statesValues(first.attributes) ? undefined : part.statement,
        }
      : part,
  );
  return { parts: [...parts, ...further], timing: new Map([...old.timing, ...added.timing]) };
}

/** A part whose values or conditions are about to change, without the guard that followed from the old ones. */
export function withoutDerivedGuard(part: LinePart): LinePart {
  if (part.isGuardDerived !== true) return part;
  const attributes = new Map(part.attributes);
  attributes.delete("guard");
  if (attributes.get("key") !== "caller") attributes.delete("column");
  return { ...part, attributes };
}

function statesValues(attributes: ReadonlyMap<string, string>): boolean {
  return ["set", "where", "if"].some((name) => attributes.has(name));
}

/**
 * Merges new attributes into a part's attributes, and removes the old ones that they contradict.
 * `column` describes the idempotency key if `key=caller`, and otherwise the guard.
 */
function withAttributes(part: LinePart, stated: ReadonlyMap<string, string>): Map<string, string> {
  const { verb, attributes: old } = statesValues(stated) ? withoutDerivedGuard(part) : part;
  const [attributes, added] = [new Map(old), new Map(stated)];
  const [guard, key] = [added.get("guard"), added.get("key")];
  const hasClientKey = old.get("key") === "caller";
  const comparesRow = guard === "state" || guard === "version";
  if (comparesRow && old.get("guard") === "unique") attributes.delete("mode");
  if (guard !== undefined && key !== "caller") (hasClientKey ? added : attributes).delete("column");
  // A new `where` with a constant makes the write conditional, which contradicts `guard=none`
  // and `guard=check` (checked only before the write).
  const hasCondition = readColumnValues(added.get("where")).some(
    (it) => it.value !== UNKNOWN_VALUE,
  );
  if (hasCondition && ["check", "none"].includes(old.get("guard") ?? ""))
    attributes.delete("guard");
  if (key !== undefined && hasClientKey !== (key === "caller")) attributes.delete("column");
  // When a unique constraint is added, turn an upsert into an insert. An upsert would
  // overwrite the duplicate that the constraint should reject.
  if (guard === "unique" && old.get("guard") !== "unique" && old.get("mode") === "overwrite")
    attributes.set("mode", "insert");
  // On a response, `ttl` and `browser` both say how long the browser caches it, so one
  // replaces the other. On a read, `ttl` belongs to the cache.
  if (added.has("browser") && verb !== "read") attributes.delete("ttl");
  if (added.has("ttl") && verb !== "read") attributes.delete("browser");
  return new Map([...attributes, ...added]);
}
