import type { Calculation } from "../calculate/calculation.ts";
import type { Blueprint, Route } from "../calculate/blueprint.ts";
import type { System } from "../task/system.ts";
import type { Worksheet } from "../sheet/document/parse-worksheet.ts";
import type { Check, Fault } from "./check.ts";
import {
  CAPACITY_RULES,
  CORRECTNESS_RULES,
  type ListedRule,
  REQUEST_RULES,
  SHEET_RULES,
} from "./rule-list.ts";

/** @param isWhole whether all requests are drawn and work */
export function checkPromises(blueprint: Blueprint, route: Route, isWhole: boolean): Fault[] {
  return inForce(REQUEST_RULES, blueprint).flatMap(({ needsAllRequests, find }) =>
    find(blueprint, route).filter(({ asks }) => isWhole || !needsAllRequests || asks !== undefined),
  );
}

/** Until the design is whole, a check that passes is left out, since it may yet fail. */
export function checkRules(blueprint: Blueprint, isWhole: boolean): Check[] {
  return inForce(CORRECTNESS_RULES, blueprint)
    .filter(({ needsAllRequests }) => isWhole || !needsAllRequests)
    .flatMap(({ check }) => check(blueprint))
    .filter(({ faults }) => isWhole || faults.length > 0);
}

export function checkCapacity(calculation: Calculation): Check[] {
  return inForce(CAPACITY_RULES, calculation.blueprint).flatMap(({ check }) => check(calculation));
}

export function checkSheet(blueprint: Blueprint, sheet: Worksheet, system: System): Check[] {
  return inForce(SHEET_RULES, blueprint).flatMap(({ check }) => check(blueprint, sheet, system));
}

function inForce<Rule extends ListedRule>(rules: readonly Rule[], { edition }: Blueprint): Rule[] {
  return rules.filter(({ since }) => since <= edition.number);
}
