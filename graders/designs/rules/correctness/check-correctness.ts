import type { Plan, Route } from "../../calculate/plan.ts";
import type { Check, Fault } from "../check.ts";
import { collisions } from "./collisions.ts";
import { checkCrashes } from "./crashes.ts";
import { endlessCopies } from "./endless-copies.ts";
import { hotPartitions } from "./hot-partitions.ts";
import { knownFlaws } from "./known-flaws.ts";
import { lateSources } from "./late-sources.ts";
import { lateSteps } from "./late-steps.ts";
import { misroutedDeliveries } from "./misrouted-deliveries.ts";
import { missOnlyWork } from "./miss-only-work.ts";
import { checkRaces } from "./races.ts";
import { checkRepeats } from "./repeated-effects.ts";
import { checkTimeKeys } from "./time-keys.ts";
import { unownedData } from "./unowned-data.ts";

const OF_ONE_REQUEST = [missOnlyWork, collisions, hotPartitions];
/** A request that is not traced yet may still satisfy these. */
const OF_THE_WHOLE = [
  knownFlaws,
  lateSteps,
  lateSources,
  endlessCopies,
  unownedData,
  misroutedDeliveries,
];

export function checkPromises(plan: Plan, route: Route, isWhole: boolean): Fault[] {
  return [
    ...OF_ONE_REQUEST.flatMap((rule) => rule(plan, route)),
    ...OF_THE_WHOLE.flatMap((rule) => rule(plan, route)).filter(
      ({ asks }) => isWhole || asks !== undefined,
    ),
  ];
}

export function checkRules(plan: Plan, isWhole: boolean): Check[] {
  const checks = [checkRaces, checkRepeats, checkCrashes, checkTimeKeys].flatMap((it) => it(plan));
  // Races and retries show within one request. Crashes wait, because their repair job may not be drawn yet.
  return isWhole ? checks : checks.filter(({ id, faults }) => id !== "crash" && faults.length > 0);
}
