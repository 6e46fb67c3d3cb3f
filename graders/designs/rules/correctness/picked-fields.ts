import { normalizeName } from "../../data-model/match-entities.ts";
import { ATTRIBUTES } from "../../definition/attributes.ts";
import type { FieldCondition } from "../../definition/condition.ts";
import type { Plan } from "../../calculate/plan.ts";
import type { Diagnostic } from "../../messages/diagnostic.ts";
import { plainWords } from "../../read/guess-kind.ts";
import { type Fault, askFor, placeOf } from "../check.ts";

/** Whether the sheet's own table or operation has a field. Another name than ours is picked, never guessed. */
export function hasField(
  plan: Plan,
  { field, of, holds, isUnique }: FieldCondition,
): boolean | Fault {
  const { tables, operations } = plan.design.keys;
  const columns = operations.has(of)
    ? undefined
    : tables
        .get(of)
        ?.filter((it) => it.isUnique || !isUnique)
        .map(({ written }) => written);
  const names = columns ?? namesIn(operations.get(of)?.all ?? "");
  const has = (name: string): boolean =>
    names.some((it) => it === name || normalizeName(it) === normalizeName(name));
  const hops = plan.routes.flatMap((route) => route.hops);
  const picked = hops.find(({ attributes }) => Object.hasOwn(attributes, field))?.attributes[field];
  const place =
    hops.find(({ name }) => plan.data(name).entity === of) ??
    plan.routes.find(({ task }) => task?.operation === of)?.hops[0] ??
    hops[0];
  if (has(field) || has(picked ?? field)) return true;
  if (picked === "none" || names.length === 0 || place === undefined) return false;
  const at = placeOf(place);
  const question: Diagnostic =
    columns === undefined
      ? { rule: "ask-api-field", params: { at, holds } }
      : { rule: "ask-column", params: { at, holds, table: plainWords(of), isUnique } };
  const choices = {
    ...Object.fromEntries(names.map((name) => [name, ""])),
    ...ATTRIBUTES.column.choices,
  };
  return askFor(place, field, question, choices);
}

/** The names in an operation, without its method and the fixed parts of its path. */
export function namesIn(operation: string): string[] {
  const rest = operation.replace(/\b[A-Z]+ (?=\/)|\/[\w-]+/g, " ");
  return rest.replace(/\b-\b/g, "_").match(/[A-Za-z]\w*/g) ?? [];
}
