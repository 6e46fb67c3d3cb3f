import { type Calculation, usesOf } from "../../calculate/calculation.ts";
import type { Plan, Route } from "../../calculate/plan.ts";
import { coordinationOf, needsFirstRegion, regionsOf } from "../../calculate/regions.ts";
import { describeUse } from "../../calculate/use.ts";
import {
  type Hop,
  capacityOf,
  isAwaited,
  isCacheRead,
  isDurableWrite,
} from "../../graph/design.ts";
import { isDispensable } from "./check-machine.ts";
import { type Check, type Fault, ask, distinct, gate } from "../check.ts";

/** A whole region dies at peak, and its users move to the others. */
export function checkRegionLoss(calculation: Calculation): Check[] {
  const { plan, loads } = calculation;
  if (loads.lostRegion === undefined) return [];
  const overloads = usesOf(calculation, loads.lostRegion)
    .filter(({ box, use }) => use.share > 1 && regionsOf(plan, box) > 1)
    .map(({ box, use, size }) => ({
      text: describeUse(box, use, size),
      isGate: false,
      line: box.line,
      box: box.name,
    }));
  const gates = [lostWrites, stoppedSteps].flatMap((find) =>
    plan.routes.flatMap((route) => find(plan, route)),
  );
  const firstOfEachBox = gates.filter(
    ({ box, asks }, at) => asks !== undefined || gates.findIndex((it) => it.box === box) === at,
  );
  return [
    { id: "region", label: "A region dies", weight: 10, faults: [...firstOfEachBox, ...overloads] },
  ];
}

/** Two regions act on the same row before either has heard from the other. */
export function checkRegionLag(plan: Plan): Check[] {
  if (plan.task.regions === undefined) return [];
  const faults = plan.routes.flatMap((route) => [
    ...conflictingWrites(plan, route),
    ...staleReads(plan, route),
  ]);
  return [{ id: "regionLag", label: "A region lags", weight: 0, faults: distinct(faults) }];
}

function stoppedSteps(plan: Plan, { request = "", task, hops }: Route): Fault[] {
  if (task?.isInternal !== false || plan.task.regions?.mayStop.includes(request) === true)
    return [];
  return hops
    .filter((hop) => isAwaited(hop) && hop.branch !== "rare" && !isDispensable(plan, hop))
    .filter((hop) => needsFirstRegion(plan, hop))
    .map((hop) => {
      const why =
        regionsOf(plan, hop.to) === 1
          ? "runs in only one region"
          : "has no majority with one of its two regions";
      return gate(`${hop.to.name} ${why}, so \`${request}\` stops`, hop);
    });
}

function lostWrites(plan: Plan, { request, hops }: Route): Fault[] {
  const durable = hops.filter(isDurableWrite);
  return durable.flatMap((hop) => {
    const { to, name, verb } = hop;
    if (request === undefined || verb !== "write" || plan.data(name).loss !== "never") return [];
    if (!durable.some((it) => it.name === name && regionsOf(plan, it.to) > 1))
      return gate(`${to.name} runs in only one region, so ${name} are lost`, hop);
    // One commit covers all writes to a store, and a log covers what is made from it.
    const isSafe = durable.some(
      (it) =>
        (it.to === to || it.name === name || it.verb === "send") &&
        isAwaited(it) &&
        coordinationOf(it).isQuorum,
    );
    if (isSafe || plan.task.regions?.losesNoWrite.includes(name) !== true) return [];
    return (
      askCopy(hop) ??
      gate(
        `\`${request}\` answers before another region has its ${name}, so the last writes are lost${plan.isTyped ? "" : ". To wait, write `quorum` in the step"}`,
        hop,
      )
    );
  });
}

function conflictingWrites(plan: Plan, { request, task, hops }: Route): Fault[] {
  const write = hops.find(
    ({ verb, name, to }) =>
      verb === "write" && task?.contested.includes(name) && capacityOf(to).role === "store",
  );
  if (write === undefined || regionsOf(plan, write.to) === 1) return [];
  if (
    hops.some(
      (it) => isDurableWrite(it) && (it.to === write.to || it.verb === "send") && isCoordinated(it),
    )
  )
    return [];
  return [
    askCopy(write) ??
      gate(
        `each region's copy of ${write.to.name} decides alone, so two of \`${request}\` can win the same ${write.name}${plan.isTyped ? "" : ". Say in the step who decides: `quorum`, `leader` or `home region`"}`,
        write,
      ),
  ];
}

function staleReads(plan: Plan, { request = "", hops }: Route): Fault[] {
  const names = plan.task.regions?.readsLatest[request] ?? [];
  const all = plan.routes.flatMap((route) => (route.task === undefined ? [] : route.hops));
  return hops
    .filter(
      ({ verb, name, branch }) => verb === "read" && names.includes(name) && branch !== "rare",
    )
    .flatMap((read) => {
      const { to, name } = read;
      const writes = all.filter((it) => it.verb === "write" && it.to === to && it.name === name);
      if (
        regionsOf(plan, to) === 1 ||
        (writes.length > 0 && writes.every((write) => sees(read, write)))
      )
        return [];
      const [question] = [read, ...writes].flatMap((hop) => askCopy(hop) ?? []);
      const advice =
        isCacheRead(read) || plan.isTyped
          ? ""
          : ". Read where you write: both at the `leader`, in the `home region` or by `quorum`";
      return (
        question ??
        gate(
          `\`${request}\` must see the latest ${name}, but reads a copy in ${to.name} that may not have them yet${advice}`,
          read,
        )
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
