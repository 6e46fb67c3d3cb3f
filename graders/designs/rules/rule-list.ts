import type { Calculation } from "../calculate/calculation.ts";
import type { Blueprint, Route } from "../calculate/blueprint.ts";
import { checkLookups } from "./tables/lookups.rule.ts";
import { checkTables } from "./tables/tables.rule.ts";
import type { System } from "../task/system.ts";
import type { Worksheet } from "../sheet/document/parse-worksheet.ts";
import { checkEntry } from "./routing/entry.rule.ts";
import { checkHotKeys } from "./capacity/hot-keys.rule.ts";
import { checkLatency } from "./capacity/latency.rule.ts";
import { checkLoad } from "./capacity/load.rule.ts";
import { checkMachine } from "./capacity/lost-machine.rule.ts";
import { checkRegionLag, checkRegionLoss } from "./capacity/lost-region.rule.ts";
import { checkShardKeys, checkSizes } from "./capacity/sizes.rule.ts";
import type { Check, Fault } from "./check.ts";
import { checkApi } from "./api/api.rule.ts";
import { collisions } from "./writes/collisions.rule.ts";
import { checkCrashes } from "./writes/crashes.rule.ts";
import { earlyMessages } from "./writes/early-messages.rule.ts";
import { endlessCopies } from "./freshness/endless-copies.rule.ts";
import { hotPartitions } from "./routing/hot-partitions.rule.ts";
import { knownFlaws } from "./conditions/known-flaws.rule.ts";
import { longIds } from "./writes/long-ids.rule.ts";
import { lateSources } from "./freshness/late-sources.rule.ts";
import { lateSteps } from "./freshness/late-steps.rule.ts";
import { misroutedDeliveries } from "./routing/misrouted-deliveries.rule.ts";
import { missOnlyWork } from "./freshness/miss-only-work.rule.ts";
import { misusedStores } from "./steps/misused-stores.rule.ts";
import { checkRaces } from "./writes/races.rule.ts";
import { checkRepeats } from "./writes/retries.rule.ts";
import { checkTimeKeys } from "./routing/time-keys.rule.ts";
import { unfilledCaches } from "./freshness/unfilled-caches.rule.ts";
import { unownedData } from "./routing/unowned-data.rule.ts";

export interface ListedRule {
  /** The first edition in which the rule holds. On an older sheet, it is only advice. */
  readonly since: number;
}

export interface RequestRule extends ListedRule {
  /** Whether a request that is not drawn yet may still satisfy the rule. Until then, it only asks. */
  readonly needsAllRequests: boolean;
  readonly find: (blueprint: Blueprint, route: Route) => Fault[];
}

export interface CorrectnessRule extends ListedRule {
  readonly needsAllRequests: boolean;
  readonly check: (blueprint: Blueprint) => Check[];
}

export interface CapacityRule extends ListedRule {
  readonly check: (calculation: Calculation) => Check | Check[];
}

export interface SheetRule extends ListedRule {
  readonly check: (blueprint: Blueprint, sheet: Worksheet, system: System) => Check[];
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
