import type { Plan, Route } from "../calculate/plan.ts";
import { type Check, type Fault, ask, gate } from "../checks/check.ts";
import { type Hop, isLocal, rootOf } from "../design.ts";
import { routeTo } from "./owners.ts";

const LOSES: Readonly<Record<string, string>> = {
  none: "nothing stops the second, so one overwrites the other",
  check: "both pass the check before either has written",
  transaction:
    "at the default isolation level, both transactions read the old value, and both write",
};

/** Two requests want the same thing at once. Whoever wins the first write has the later ones to themselves. */
export function checkRaces(plan: Plan): Check[] {
  const contested = plan.routes.filter(({ task }) => (task?.contested.length ?? 0) > 0);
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
  return contested.length === 0
    ? []
    : [{ id: "race", label: "Two requests race", weight: 0, faults }];
}

/** Undefined if only one of two such writes can win. */
export function raceAt(write: Hop, { request = "the job", hops }: Route): Fault | undefined {
  const earlier = hops.slice(0, hops.indexOf(write));
  const isLocked = earlier.some((hop) => hop.attributes.guard === "lock" && !isLocal(hop));
  const { guard = isLocked ? "lock" : undefined } = write.attributes;
  if (guard === undefined) return ask(write, "guard");
  const isSpread = guard === "owner" && write.from.copies !== 1 && routeTo(write) === "any";
  const why = isSpread ? `they reach different machines of ${write.from.name}` : LOSES[guard];
  return why === undefined || isLocked
    ? undefined
    : gate(`two of \`${request}\` want the same ${write.name}: ${why}`, write);
}
