import { readColumnValues, UNKNOWN_VALUE } from "../../task/column-values.ts";
import type { LinePart, StepLine } from "./step-line.ts";

/** A step with more clauses. The first part of `added` is about the step's part `at`, and any further parts follow. */
export function addClauses(old: StepLine, added: StepLine, at = 0): StepLine {
  const [first, ...further] = added.parts;
  const parts = old.parts.map((part, index) =>
    index === at && first ? { ...part, attributes: withAttributes(part, first.attributes) } : part,
  );
  return { parts: [...parts, ...further], timing: new Map([...old.timing, ...added.timing]) };
}

/** Adds attributes, and removes those that they contradict. `column` belongs to a client's key, or else to the guard. */
function withAttributes(
  { verb, attributes: old }: LinePart,
  stated: ReadonlyMap<string, string>,
): Map<string, string> {
  const [attributes, added] = [new Map(old), new Map(stated)];
  const [guard, key] = [added.get("guard"), added.get("key")];
  const hasClientKey = old.get("key") === "caller";
  const comparesRow = guard === "state" || guard === "version";
  if (comparesRow && old.get("guard") === "unique") attributes.delete("mode");
  if (guard !== undefined && key !== "caller") (hasClientKey ? added : attributes).delete("column");
  // A write that compares a constant is no longer unconditional, nor checked only beforehand.
  const hasCondition = readColumnValues(added.get("where")).some(
    (it) => it.value !== UNKNOWN_VALUE,
  );
  if (hasCondition && ["check", "none"].includes(old.get("guard") ?? ""))
    attributes.delete("guard");
  if (key !== undefined && hasClientKey !== (key === "caller")) attributes.delete("column");
  // An upsert would overwrite the duplicate that its new constraint is meant to refuse.
  if (guard === "unique" && old.get("guard") !== "unique" && old.get("mode") === "overwrite")
    attributes.set("mode", "insert");
  // A response's TTL is the time for which the browser caches it. A read's TTL is that of the cache.
  if (added.has("browser") && verb !== "read") attributes.delete("ttl");
  if (added.has("ttl") && verb !== "read") attributes.delete("browser");
  return new Map([...attributes, ...added]);
}
