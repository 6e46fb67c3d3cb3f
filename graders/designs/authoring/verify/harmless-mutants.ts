import type { Blueprint } from "../../calculate/blueprint.ts";
import { consumerOf, type Hop } from "../../design/design.ts";
import { isDatabase } from "../../rules/tables/keyed-reads.ts";
import { isId, isTime } from "../../sheet/tables/column-kinds.ts";
import type { Entity } from "../../task/system.ts";
import { NOT_REQUIRED } from "./excuses/not-required.ts";
import { SAME_DESIGN } from "./excuses/same-design.ts";
import { SECOND_DEFENSE } from "./excuses/second-defense.ts";
import type { Mutant } from "./mutants.ts";
import { lookupsAt, namedColumns, stepsOn } from "./named-columns.ts";

const STEP_EXCUSES = [...SAME_DESIGN, ...NOT_REQUIRED, ...SECOND_DEFENSE];

/** Why a mutant of a step or a timer is harmless, or undefined if it may break a guarantee. */
export function excuseForStep(blueprint: Blueprint, mutant: Mutant): string | undefined {
  // A split takes the first write out of its transaction.
  const { kind, line, name = kind, part = kind === "split" ? 0 : undefined } = mutant;
  const isChanged = (hop: Hop): boolean =>
    hop.timerLine === line || (hop.line === line && (part ?? hop.part) === hop.part);
  const route = blueprint.routes.find(({ hops }) => hops.some(isChanged));
  if (route === undefined) return undefined;
  const steps = route.hops.filter(isChanged);
  if (kind === "no-timer" && route.task?.isInternal === true && steps[0] === route.hops[0])
    return "the request then starts as soon as it is due";
  return STEP_EXCUSES.find(
    ({ covers, fits }) =>
      (covers?.includes(name) ?? true) && steps.every((hop) => fits(hop, route, blueprint)),
  )?.why;
}

/** Why a table can do without an index or a unique key, or undefined if a step may need it. */
export function excuseForKey(
  blueprint: Blueprint,
  entity: Entity,
  { kind, name = "" }: Mutant,
): string | undefined {
  if (kind === "unique" && !namedColumns(blueprint, entity).has(name))
    return "no step relies on this unique key";
  if (kind !== "index") return undefined;
  // A timer finds its rows by a status or a time. A consumer is told their IDs.
  const findsDueRows =
    entity.indexes?.some(
      (it) => it[0] === name && it.some((column) => isTime({ name: column })),
    ) === true ||
    isTime({ name }) ||
    name === "status" ||
    name === "state";
  const mayUseIndex = (hop: Hop): boolean => {
    if (hop.verb !== "read" && hop.isDelete !== true) return false;
    const lookups = lookupsAt(blueprint, hop);
    if (hop.parent === undefined) return findsDueRows;
    if (findsDueRows && !isId({ name }) && consumerOf(hop) !== undefined) return false;
    return (
      hop.to.kind !== "cache" &&
      (!isDatabase(hop) || lookups.length === 0 || lookups.some(({ by }) => by.includes(name)))
    );
  };
  return stepsOn(blueprint, entity).some(mayUseIndex)
    ? undefined
    : "no step searches a database by this index";
}
