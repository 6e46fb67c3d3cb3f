import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import type { WeakGuard } from "../../messages/topics/races.ts";
import { type Check, type Fault, ask, gate } from "../check.ts";
import { type Hop, isDurableWrite, isLocal, rootOf } from "../../design/design.ts";
import { routeTo } from "../steps/owners.ts";

const WEAK_GUARDS: readonly WeakGuard[] = ["none", "check", "transaction"];

/** Two requests want the same thing at once. Whoever wins the first write has the later ones to themselves. */
export function checkRaces(blueprint: Blueprint): Check[] {
  const contested = blueprint.routes.filter(({ task }) => (task?.contested.length ?? 0) > 0);
  const faults = contested.flatMap((route) => {
    const writes = route.hops.filter(
      (hop) =>
        hop.verb === "write" &&
        hop.branch !== "rare" &&
        route.task?.contested.includes(hop.name) === true &&
        !isLocal(hop),
    );
    // Of several calls of a client, such as "begin" and "commit", the last decides.
    const call = writes.map(rootOf).findLast(({ from }) => from.kind === "client");
    const write = writes.find((hop) => rootOf(hop) === call) ?? writes[0];
    return (write && raceAt(write, route)) ?? [];
  });
  // A job that finishes a request after the provider's answer is later still, and races with the others too.
  const rows = contested.flatMap(({ task }) => task?.contested ?? []);
  for (const job of blueprint.routes.filter(({ task }) => task === undefined)) {
    const call = job.hops.findIndex(({ verb }) => verb === "call");
    const write = job.hops.find(
      (hop, at) => call >= 0 && at > call && isDurableWrite(hop) && rows.includes(hop.name),
    );
    const fault = write && raceAt(write, job);
    if (fault !== undefined) faults.push(fault);
  }
  return contested.length === 0
    ? []
    : [{ id: "race", label: "Two requests race", weight: 0, faults }];
}

/** Undefined if only one of two such writes can win. */
export function raceAt(write: Hop, { request, hops }: Route): Fault | undefined {
  const earlier = hops.slice(0, hops.indexOf(write));
  const isLocked = earlier.some((hop) => hop.attributes.guard === "lock" && !isLocal(hop));
  const { guard = isLocked ? "lock" : undefined } = write.attributes;
  if (guard === undefined) return ask(write, "guard");
  if (isLocked) return undefined;
  const race = { request, data: write.name };
  if (guard === "owner" && write.from.copies !== 1 && routeTo(write) === "any")
    return gate({ rule: "several-owners", params: { ...race, box: write.from.name } }, write);
  const weak = WEAK_GUARDS.find((it) => it === guard);
  return weak && gate({ rule: "lost-update", params: { ...race, guard: weak } }, write);
}
