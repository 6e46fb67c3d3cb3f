import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Fault, gate } from "../check.ts";
import { matchesOf, unlessExempt } from "./conditions.ts";

/** What a definition rules out for its own system. */
export function knownFlaws(blueprint: Blueprint, { task }: Route): Fault[] {
  return (task?.flaws ?? []).flatMap(({ when, unless, why, isQuestion }) => {
    const faults = matchesOf(blueprint, when).map(({ hop, answer }) =>
      typeof answer === "boolean"
        ? { ...gate({ rule: "known-flaw", params: { reason: why } }, hop), isQuestion }
        : answer,
    );
    return unlessExempt(blueprint, unless, faults);
  });
}
