import type { Blueprint, Route } from "../../../calculate/blueprint.ts";
import type { Hop } from "../../../design/design.ts";

/** A kind of change to a step that breaks no guarantee of the task. */
export interface Excuse {
  readonly why: string;
  /** The kinds of mutants that it covers. A weakened attribute goes by its name. By default, all. */
  readonly covers?: readonly string[];
  readonly fits: (hop: Hop, route: Route, blueprint: Blueprint) => boolean;
}

export function nextStep(hop: Hop, hops: readonly Hop[]): Hop | undefined {
  return hops[hops.indexOf(hop) + 1];
}

export function isConstant({ name, verb }: Hop, blueprint: Blueprint): boolean {
  const { isListed, writtenBy, fresh } = blueprint.data(name);
  return verb === "read" && isListed && writtenBy.length === 0 && fresh === undefined;
}
