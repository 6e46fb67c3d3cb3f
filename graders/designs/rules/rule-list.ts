import type { Calculation } from "../calculate/calculation.ts";
import type { Plan, Route } from "../calculate/plan.ts";
import { checkLookups } from "./tables/check-lookups.ts";
import { checkTables } from "./tables/check-tables.ts";
import type { System } from "../definition/system.ts";
import type { Worksheet } from "../document/parse-worksheet.ts";
import { checkEntry } from "./capacity/check-entry.ts";
import { checkHotKeys } from "./capacity/check-hot-keys.ts";
import { checkLatency } from "./capacity/check-latency.ts";
import { checkLoad } from "./capacity/check-load.ts";
import { checkMachine } from "./capacity/check-machine.ts";
import { checkRegionLag, checkRegionLoss } from "./capacity/check-regions.ts";
import { checkShardKeys, checkSizes } from "./capacity/check-sizes.ts";
import type { Check, Fault } from "./check.ts";
import { checkApi } from "./correctness/check-api.ts";
import { collisions } from "./correctness/collisions.ts";
import { checkCrashes } from "./correctness/crashes.ts";
import { earlyMessages } from "./correctness/early-messages.ts";
import { endlessCopies } from "./correctness/endless-copies.ts";
import { hotPartitions } from "./correctness/hot-partitions.ts";
import { knownFlaws } from "./correctness/known-flaws.ts";
import { longIds } from "./correctness/long-ids.ts";
import { lateSources } from "./correctness/late-sources.ts";
import { lateSteps } from "./correctness/late-steps.ts";
import { misroutedDeliveries } from "./correctness/misrouted-deliveries.ts";
import { missOnlyWork } from "./correctness/miss-only-work.ts";
import { misusedStores } from "./correctness/misused-stores.ts";
import { checkRaces } from "./correctness/races.ts";
import { checkRepeats } from "./correctness/repeated-effects.ts";
import { checkTimeKeys } from "./correctness/time-keys.ts";
import { unfilledCaches } from "./correctness/unfilled-caches.ts";
import { unownedData } from "./correctness/unowned-data.ts";

export interface ListedRule {
  /** The first edition in which the rule holds. On an older sheet, it is only advice. */
  readonly since: number;
}

export interface RequestRule extends ListedRule {
  /** Whether a request that is not drawn yet may still satisfy the rule. Until then, it only asks. */
  readonly needsAllRequests: boolean;
  readonly find: (plan: Plan, route: Route) => Fault[];
}

export interface CorrectnessRule extends ListedRule {
  readonly needsAllRequests: boolean;
  readonly check: (plan: Plan) => Check[];
}

export interface CapacityRule extends ListedRule {
  readonly check: (calculation: Calculation) => Check | Check[];
}

export interface SheetRule extends ListedRule {
  readonly check: (plan: Plan, sheet: Worksheet, system: System) => Check[];
}

/** These add faults to the check of one request. */
export const REQUEST_RULES: readonly RequestRule[] = [
  { since: 1, needsAllRequests: false, find: missOnlyWork },
  { since: 1, needsAllRequests: false, find: collisions },
  { since: 1, needsAllRequests: false, find: hotPartitions },
  { since: 1, needsAllRequests: true, find: knownFlaws },
  { since: 1, needsAllRequests: true, find: lateSteps },
  { since: 1, needsAllRequests: true, find: lateSources },
  { since: 1, needsAllRequests: true, find: endlessCopies },
  { since: 1, needsAllRequests: true, find: unownedData },
  { since: 1, needsAllRequests: true, find: misroutedDeliveries },
  { since: 2, needsAllRequests: false, find: unfilledCaches },
  { since: 2, needsAllRequests: false, find: earlyMessages },
  { since: 2, needsAllRequests: false, find: misusedStores },
  { since: 2, needsAllRequests: false, find: longIds },
];

/** These make checks of their own from the steps alone. */
export const CORRECTNESS_RULES: readonly CorrectnessRule[] = [
  { since: 1, needsAllRequests: false, check: checkRaces },
  { since: 1, needsAllRequests: false, check: checkRepeats },
  // The job that repairs a crash may not be drawn yet.
  { since: 1, needsAllRequests: true, check: checkCrashes },
  { since: 1, needsAllRequests: false, check: checkTimeKeys },
];

/** These make checks of their own from the load. They run once every request works. */
export const CAPACITY_RULES: readonly CapacityRule[] = [
  { since: 1, check: checkSizes },
  { since: 1, check: checkLoad },
  { since: 1, check: checkLatency },
  { since: 1, check: checkMachine },
  { since: 1, check: checkRegionLoss },
  { since: 1, check: checkRegionLag },
  { since: 1, check: checkShardKeys },
  { since: 1, check: checkHotKeys },
];

/** These compare the design with other parts of the sheet. They run once every request works. */
export const SHEET_RULES: readonly SheetRule[] = [
  { since: 2, check: checkEntry },
  { since: 2, check: checkTables },
  { since: 2, check: checkLookups },
  { since: 2, check: checkApi },
];
