import type { Blueprint } from "../../calculate/blueprint.ts";
import { ancestorsOf } from "../../model/design.ts";
import type { Resolved, ResolvedSource } from "./resolve-source.ts";
import { isContested } from "./select-steps.ts";

/* Finds the statements that record what a provider has done. */

/**
 * Whether a step is its request's first write of data that must be written once, and inserts the rows that it lists.
 * A later write may rightly meet the request's own row, and an upsert that adds to a total loses nothing.
 */
export function insertsRecord(
  { accesses }: ResolvedSource,
  access: Resolved & { kind: "statement" },
  blueprint: Blueprint,
): boolean {
  const { step, data, statement } = access;
  const { effect, source, onConflict } = statement;
  if (effect !== "insert" || source !== undefined || step === undefined) return false;
  if (blueprint.data(step.name).once === undefined || isContested(blueprint, access)) return false;
  if (onConflict?.set.some(({ value }) => value.kind === "op") === true) return false;
  return accesses.values().find((it) => it.isWrite && it.data === data) === access;
}

/** Whether a provider's webhook sets a status that the request has already set. If it finds no row, the work is done. */
export function repeatsInWebhook({ accesses }: ResolvedSource, access: Resolved): boolean {
  if (!isInWebhook(access)) return false;
  const own = constantsSetBy(access);
  return accesses
    .values()
    .filter((it) => it.data === access.data && it.node.line < access.node.line)
    .filter((it) => !isInWebhook(it) && it.step?.branch !== "rare")
    .some((it) => constantsSetBy(it).some((value) => own.includes(value)));
}

function isInWebhook({ step }: Resolved): boolean {
  return step !== undefined && ancestorsOf(step).some(({ from }) => from.kind === "external");
}

function constantsSetBy(access: Resolved): string[] {
  if (access.kind !== "statement" || access.statement.effect !== "update") return [];
  return access.statement.set.flatMap(({ column, value }) =>
    value.kind === "const" ? `${column}=${value.value}` : [],
  );
}
