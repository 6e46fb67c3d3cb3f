import { FORMAT_2 } from "../../compat/worksheets.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import type { System } from "../definition/system.ts";
import type { Quantity } from "../quantity/dimension.ts";
import { amountsOf } from "../calculate/amounts.ts";
import { readDesign } from "../read/read-design.ts";
import { collisions } from "../rules/correctness/collisions.ts";
import { holds } from "../rules/correctness/conditions.ts";
import { checkCrashes } from "../rules/correctness/crashes.ts";
import { endlessCopies } from "../rules/correctness/endless-copies.ts";
import { hotPartitions } from "../rules/correctness/hot-partitions.ts";
import { knownFlaws } from "../rules/correctness/known-flaws.ts";
import { lateSources } from "../rules/correctness/late-sources.ts";
import { lateSteps } from "../rules/correctness/late-steps.ts";
import { misroutedDeliveries } from "../rules/correctness/misrouted-deliveries.ts";
import { missOnlyWork } from "../rules/correctness/miss-only-work.ts";
import { checkRaces } from "../rules/correctness/races.ts";
import { checkRepeats } from "../rules/correctness/repeated-effects.ts";
import { checkTimeKeys } from "../rules/correctness/time-keys.ts";
import { unownedData } from "../rules/correctness/unowned-data.ts";
import type { StepFormat, Subject } from "./subject.ts";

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

const FORMAT_3: StepFormat = {
  read: readDesign,
  checkPromises: (plan, route, isWhole) => [
    ...OF_ONE_REQUEST.flatMap((rule) => rule(plan, route)),
    ...OF_THE_WHOLE.flatMap((rule) => rule(plan, route)).filter(
      ({ asks }) => isWhole || asks !== undefined,
    ),
  ],
  checkRules: (plan) =>
    [checkRaces, checkRepeats, checkCrashes, checkTimeKeys].flatMap((check) => check(plan)),
  holds,
};

const latest = new WeakMap<System, { key: string; subject: Subject }>();

/**
 * A task under these assumptions, with the reader and the rules of its format.
 * The same arguments twice in a row give the same object, by which calculations are cached.
 */
export function subjectFor(
  system: System,
  task: DesignTask,
  assumptions: ReadonlyMap<string, Quantity>,
): Subject {
  const key = JSON.stringify([...assumptions]);
  const known = latest.get(system);
  if (known?.key === key && known.subject.task === task) return known.subject;
  const format = task.typedSince === undefined ? FORMAT_2 : FORMAT_3;
  const subject = { system, task, amounts: amountsOf(system, assumptions), format };
  latest.set(system, { key, subject });
  return subject;
}
