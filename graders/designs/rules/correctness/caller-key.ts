import { normalizeName } from "../../data-model/match-entities.ts";
import { ATTRIBUTES } from "../../definition/attributes.ts";
import type { Plan, Route } from "../../calculate/plan.ts";
import type { RepeatCause } from "../../messages/topics/retries.ts";
import type { Hop } from "../../graph/design.ts";
import { type Fault, askFor, placeOf } from "../check.ts";
import { namesIn } from "./picked-fields.ts";

/**
 * A client's key comes in through the API, and ends in a unique column. Where both use one name for it,
 * nothing is asked. Otherwise the candidate picks them from their own sheet.
 */
export function callerKeyFault(
  plan: Plan,
  { task }: Route,
  hop: Hop,
  twice: (cause: RepeatCause) => Fault,
): Fault | undefined {
  const { tables, contents, operations } = plan.design.keys;
  const { column, param } = hop.attributes;
  if (column === "none") return twice("no-column");
  if (param === "none") return twice("no-param");
  const uniqueIn = (table: string): string[] =>
    (tables.get(table) ?? []).filter(({ isUnique }) => isUnique).map(({ written }) => written);
  const entity = plan.data(hop.name).entity ?? normalizeName(hop.name);
  const own = uniqueIn(entity);
  const columns = [...own, ...[...tables.keys()].flatMap(uniqueIn)];
  const { input = "", all = "" } = operations.get(task?.operation ?? "") ?? {};
  const [taken = [], named = []] = [input, all].map((text) => namesIn(text));
  if (
    column === undefined &&
    own.some((it) => hasName(taken, it) && !hasName(contents.get(entity) ?? [], it))
  )
    return undefined;
  if (!hasName(columns, column)) return pick(hop, "column", columns);
  return all === "" || hasName(taken, column) || hasName(named, param)
    ? undefined
    : pick(hop, "param", named);
}

function hasName(names: readonly string[], name: string | undefined): boolean {
  return name !== undefined && names.some((it) => normalizeName(it) === normalizeName(name));
}

function pick(hop: Hop, attribute: "column" | "param", names: readonly string[]): Fault {
  const { choices } = ATTRIBUTES[attribute];
  const params = { at: placeOf(hop), attribute };
  return askFor(
    hop,
    attribute,
    { rule: "ask-attribute", params },
    {
      ...Object.fromEntries(names.map((name) => [name, ""])),
      ...choices,
    },
  );
}
