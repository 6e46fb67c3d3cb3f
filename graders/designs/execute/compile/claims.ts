import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Step } from "../../model/design.ts";
import { isSameTable } from "../../model/own-values.ts";
import type { Assignment } from "../../model/statement.ts";
import type { Scenario } from "../../problem/scenario.ts";
import { nameKey, type StatementInstruction } from "./program.ts";
import type { Resolved, ResolvedSource } from "./resolve-source.ts";
import { isContested } from "./select-steps.ts";

/** The inputs that all callers have in common. Undefined unless a scenario counts `keptUpdates`. */
export function sharedInputsOf(scenarios: readonly Scenario[]): ReadonlySet<string> | undefined {
  const counting = scenarios.find(({ never }) => never.some((it) => it.count === "keptUpdates"));
  return counting && new Set(Object.keys(counting.with ?? {}).map(nameKey));
}

/**
 * An update takes contested data if it subtracts from it, or stores something of the caller's own. That is harmless if
 * its result picks the winner, as with a ticket number. A later write in a branch may undo it.
 */
export function claimOf(
  { names, accesses }: ResolvedSource,
  access: Resolved & { kind: "statement" },
  blueprint: Blueprint,
  sharedInputs: ReadonlySet<string> | undefined,
): StatementInstruction["claim"] {
  const { step, statement, node, isWrite } = access;
  if (sharedInputs === undefined || !isWrite || !isContested(blueprint, access)) return undefined;
  const takes = ({ value }: Assignment): boolean =>
    (value.kind === "op" && value.op === "-") ||
    (value.kind === "param" && !sharedInputs.has(nameKey(value.name)));
  const first = accesses.values().find((it) => it.isWrite && it.data === access.data);
  if (first !== access && step !== undefined && isConditional(step)) return "may undo";
  if (statement.effect !== "update" || !statement.set.some(takes)) return undefined;
  if (step !== undefined && isUndoneOnFailure(blueprint, step)) return undefined;
  return names.used.has(node) && statement.returns !== undefined ? undefined : "takes";
}

/** Whether the failure branch of a later write undoes an update. No scenario runs such a branch. */
function isUndoneOnFailure({ routes }: Blueprint, update: Step): boolean {
  const { steps = [] } = routes.find((it) => it.steps.includes(update)) ?? {};
  const later = steps.slice(steps.indexOf(update) + 1);
  return later.some(
    (undo, at) =>
      undo.branch === "rare" &&
      undo.verb === "write" &&
      isSameTable(undo, update) &&
      later.slice(0, at).findLast(({ branch }) => branch !== "rare")?.verb === "write",
  );
}

function isConditional({ lanes, branch, isOptional }: Step): boolean {
  return lanes.length > 0 || branch === "rare" || isOptional === true;
}
