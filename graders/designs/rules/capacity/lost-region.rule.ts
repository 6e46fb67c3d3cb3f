import { type Calculation, usesOf } from "../../calculate/calculation.ts";
import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { coordinationOf, needsFirstRegion, regionsOf } from "../../calculate/regions.ts";
import { type Hop, capacityOf, isAwaited, isDurableWrite } from "../../design/design.ts";
import { overloadFault } from "./load.rule.ts";
import { isDispensable } from "./lost-machine.rule.ts";
import { type Check, type Fault, ask, distinct, gate } from "../check.ts";

/** A whole region dies at peak, and its users move to the others. */
export function checkRegionLoss(calculation: Calculation): Check[] {
  const { blueprint, loads } = calculation;
  if (loads.lostRegion === undefined) return [];
  const overloads = usesOf(calculation, loads.lostRegion)
    .filter(({ box, use }) => use.share > 1 && regionsOf(blueprint, box) > 1)
    .map((it) => ({
      ...overloadFault("overloaded-without-region", it),
      // The task says that requests must keep working. The first edition only deducts points.
      isGate: blueprint.edition.number > 1,
    }));
  const gates = [lostWrites, stoppedSteps].flatMap((find) =>
    blueprint.routes.flatMap((route) => find(blueprint, route)),
  );
  const firstOfEachBox = gates.filter(
    ({ box, asks }, at) => asks !== undefined || gates.findIndex((it) => it.box === box) === at,
  );
  return [
    { id: "region", label: "A region dies", weight: 10, faults: [...firstOfEachBox, ...overloads] },
  ];
}

/** Two regions act on the same row before either has heard from the other. */
export function checkRegionLag({ blueprint }: Calculation): Check[] {
  if (blueprint.task.regions === undefined) return [];
  const faults = blueprint.routes.flatMap((route) => [
    ...conflictingWrites(blueprint, route),
    ...staleReads(blueprint, route),
  ]);
  return [
    {
      id: "regionLag",
      label: "Replication between regions lags",
      weight: 0,
      faults: distinct(faults),
    },
  ];
}

function stoppedSteps(blueprint: Blueprint, { request = "", task, hops }: Route): Fault[] {
  if (task?.isInternal !== false || blueprint.task.regions?.mayStop.includes(request) === true)
    return [];
  return hops
    .filter((hop) => isAwaited(hop) && hop.branch !== "rare" && !isDispensable(blueprint, hop))
    .filter((hop) => needsFirstRegion(blueprint, hop))
    .map((hop) => {
      const rule =
        regionsOf(blueprint, hop.to) === 1
          ? "single-region-stops-request"
          : "no-majority-of-regions";
      return gate({ rule, params: { box: hop.to.name, request } }, hop);
    });
}

function lostWrites(blueprint: Blueprint, { request, hops }: Route): Fault[] {
  const durable = hops.filter(isDurableWrite);
  return durable.flatMap((hop) => {
    const { to, name, verb } = hop;
    if (request === undefined || verb !== "write" || blueprint.data(name).loss !== "never")
      return [];
    if (!durable.some((it) => it.name === name && regionsOf(blueprint, it.to) > 1))
      return gate({ rule: "single-region-loses-data", params: { box: to.name, data: name } }, hop);
    // One commit covers all writes to a store, and a log covers what is made from it.
    const isSafe = durable.some(
      (it) =>
        (it.to === to || it.name === name || it.verb === "send") &&
        isAwaited(it) &&
        coordinationOf(it).isQuorum,
    );
    if (isSafe || blueprint.task.regions?.losesNoWrite.includes(name) !== true) return [];
    return (
      askCopy(hop) ?? gate({ rule: "write-not-replicated", params: { request, data: name } }, hop)
    );
  });
}

function conflictingWrites(blueprint: Blueprint, { request = "", task, hops }: Route): Fault[] {
  const write = hops.find(
    ({ verb, name, to }) =>
      verb === "write" && task?.contested.includes(name) && capacityOf(to).role === "store",
  );
  if (write === undefined || regionsOf(blueprint, write.to) === 1) return [];
  if (
    hops.some(
      (it) => isDurableWrite(it) && (it.to === write.to || it.verb === "send") && isCoordinated(it),
    )
  )
    return [];
  return [
    askCopy(write) ??
      gate(
        { rule: "regions-conflict", params: { request, box: write.to.name, data: write.name } },
        write,
      ),
  ];
}

function staleReads(blueprint: Blueprint, { request = "", hops }: Route): Fault[] {
  const names = blueprint.task.regions?.readsLatest[request] ?? [];
  const all = blueprint.routes.flatMap((route) => (route.task === undefined ? [] : route.hops));
  return hops
    .filter(
      ({ verb, name, branch }) => verb === "read" && names.includes(name) && branch !== "rare",
    )
    .flatMap((read) => {
      const { to, name } = read;
      const writes = all.filter((it) => it.verb === "write" && it.to === to && it.name === name);
      if (
        regionsOf(blueprint, to) === 1 ||
        (writes.length > 0 && writes.every((write) => sees(read, write)))
      )
        return [];
      const [question] = [read, ...writes].flatMap((hop) => askCopy(hop) ?? []);

      return (
        question ??
        gate({ rule: "stale-regional-read", params: { request, box: to.name, data: name } }, read)
      );
    });
}

function askCopy(hop: Hop): Fault | undefined {
  const isSilent = hop.attributes.copy === undefined && capacityOf(hop.to).isDurable === true;
  return isSilent ? ask(hop, "copy") : undefined;
}

function isCoordinated(hop: Hop): boolean {
  const { leader, isQuorum } = coordinationOf(hop);
  return isQuorum || leader !== undefined;
}

/** Two majorities overlap, and a leader has all that it has taken. */
function sees(read: Hop, write: Hop): boolean {
  const [reader, writer] = [coordinationOf(read), coordinationOf(write)];
  if (reader.isQuorum && writer.isQuorum) return true;
  return reader.leader !== undefined && reader.leader === writer.leader;
}
