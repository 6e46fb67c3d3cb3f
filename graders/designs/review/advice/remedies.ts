import type { Blueprint } from "../../calculate/blueprint.ts";
import { type Calculation, usesOf } from "../../calculate/calculation.ts";
import { bytesIn } from "../../calculate/use.ts";
import { type Box, capacityOf, stepOf } from "../../design/design.ts";
import type { CostPart } from "../../rules/cost/whole-bill.ts";
import { tableName } from "../../sheet/tables/match-entities.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Subject } from "../verdict/subject.ts";
import type { Finding } from "./findings.ts";
import { type Improvement, improvementsOf } from "./improvements.ts";
import { loadSources } from "./load-sources.ts";
import type { Holdings } from "./remedy-messages.ts";

/** A box that is less busy and less full than this has been sized too large. */
const IDLE_SHARE = 0.25;

/** A hint that is computed for this design. Undefined if the rule's general hint is all there is. */
export function remedyFor(
  subject: Subject,
  calculation: Calculation,
  finding: Finding,
): Diagnostic | undefined {
  const { lacksFieldOf, lacksStep } = finding;
  if (lacksFieldOf !== undefined) {
    const operation = subject.system.operations.find(({ id }) => id === lacksFieldOf);
    const entity = subject.system.entities.find(({ id }) => id === lacksFieldOf);
    return operation === undefined
      ? {
          rule: "add-column",
          params: { table: entity === undefined ? lacksFieldOf : tableName(entity) },
        }
      : { rule: "add-api-field", params: { operation: operation.label } };
  }
  if (lacksStep !== undefined) {
    const { request, step, before } = lacksStep;
    const label = subject.task.requests[request]?.label ?? request;
    return { rule: "add-step", params: { request: label, step, before: before && stepOf(before) } };
  }
  const box = calculation.blueprint.design.boxes.find(({ name }) => name === finding.box);
  if (box === undefined) return undefined;
  if (finding.rule === "box-overloaded") return forLoad(subject, calculation, box);
  if (finding.rule === "store-full") return forRoom(subject, calculation, box);
  if (finding.rule === "idle-machines" || finding.rule === "too-many-machines")
    return forCost(subject, calculation, box, "machines");
  return finding.rule === "too-expensive"
    ? forCost(subject, calculation, box, finding.params.part)
    : undefined;
}

/** For a design that holds up. */
export function biggestImprovement(
  subject: Subject,
  calculation: Calculation,
): Diagnostic | undefined {
  const [best] = improvementsOf(subject, calculation);
  return best && fromImprovement(calculation.blueprint, best);
}

/** The data in a box, largest first. */
export function holdingsOf(blueprint: Blueprint, box: Box): Holdings {
  return [...blueprint.heldBy(box)]
    .map(([data, bytes]) => ({ data, bytes }))
    .toSorted((a, b) => b.bytes - a.bytes);
}

function forLoad(subject: Subject, calculation: Calculation, box: Box): Diagnostic {
  const own = improvementsOf(subject, calculation).find(({ relieves }) => relieves.includes(box));
  if (own !== undefined) return fromImprovement(calculation.blueprint, own);
  const request = heaviestRequest(calculation, box);
  const { shardReads = 0 } = calculation.loads.peak.get(box) ?? {};
  return capacityOf(box).role === "store"
    ? { rule: "add-shards-or-copies", params: { request, hasUnsplitReads: shardReads > 0 } }
    : { rule: "add-machines", params: { request } };
}

function forRoom(subject: Subject, calculation: Calculation, box: Box): Diagnostic {
  const { blueprint } = calculation;
  const own = improvementsOf(subject, calculation).find(
    ({ relieves, fix }) => relieves.includes(box) && fix === "objectStore",
  );
  return own === undefined
    ? { rule: "add-shards-for-room", params: { holdings: holdingsOf(blueprint, box) } }
    : fromImprovement(blueprint, own);
}

function forCost(subject: Subject, calculation: Calculation, box: Box, part: CostPart): Diagnostic {
  const { blueprint, loads } = calculation;
  const { use, size } = usesOf(calculation, loads.peak).find((it) => it.box === box) ?? {};
  const share = use?.share ?? 0;
  const fullness =
    bytesIn(blueprint, box) / (capacityOf(box).bytes ?? Infinity) / (size?.shards ?? 1);
  if (part === "machines" && Math.max(share, fullness) < IDLE_SHARE)
    return { rule: "remove-idle-machines", params: { box: box.name, share } };
  const all = improvementsOf(subject, calculation);
  const best =
    all.find(
      ({ relieves, fix }) =>
        relieves.includes(box) && (part !== "storage" || fix === "objectStore"),
    ) ?? all[0];
  if (best !== undefined) return fromImprovement(blueprint, best);
  return part === "storage"
    ? { rule: "store-more-cheaply", params: { holdings: holdingsOf(blueprint, box) } }
    : { rule: "do-less-work", params: { request: heaviestRequest(calculation, box) } };
}

function fromImprovement(blueprint: Blueprint, { fix, route, hop }: Improvement): Diagnostic {
  const [data, box, request] = [hop.name, hop.to.name, route.task?.label ?? ""];
  const { label, totalBytes, hitRate } = blueprint.data(data);
  switch (fix) {
    case "objectStore":
      return { rule: "use-object-store", params: { box, data, label, bytes: totalBytes } };
    case "cdn":
      return { rule: "use-cdn", params: { request, data } };
    case "prepare":
      return {
        rule: "prepare-answer",
        params: { request, data, reads: blueprint.countOf(route, hop) },
      };
    case "cache":
      return { rule: "use-cache", params: { request, data, box, missShare: 1 - hitRate } };
  }
}

/** The label of the request that loads a box most, or null for a background job. */
function heaviestRequest(calculation: Calculation, box: Box): string | null {
  return loadSources(calculation, box)[0]?.route.task?.label ?? null;
}
