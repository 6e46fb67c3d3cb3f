import { secondsOf } from "../../definition/attributes.ts";
import type { Plan, Route } from "../calculate/plan.ts";
import { seconds } from "../checks/check-latency.ts";
import { type Fault, ask, gate } from "../checks/check.ts";
import { type Hop, isCacheRead, isLocal, stepOf } from "../design.ts";
import { unlessExempt } from "./conditions.ts";
import { timerSeconds } from "./late-steps.ts";
import { approachOf, routeTo } from "./owners.ts";

/** A cached copy of data that changes must expire soon, be renewed often, or be cleared by every change. */
export function endlessCopies(plan: Plan, route: Route): Fault[] {
  const all = plan.routes.flatMap(({ hops }) => hops);
  const ofCaches = route.hops.filter(isCacheRead).flatMap((read) => {
    const { fresh } = plan.data(read.name);
    const own = all.filter(({ to, name }) => to === read.to && name === read.name);
    if (fresh === undefined || own.find(isCacheRead) !== read) return [];
    const limit = plan.value(fresh.within);
    const uncleared = unclearedBy(plan, read, limit);
    const renewals = all
      .filter((hop) => isRenewal(hop, read))
      .map(timerSeconds)
      .filter((it) => it > 0);
    // Any fill can leave a copy behind, so the longest lifetime counts.
    const [stated] = own
      .filter(({ attributes }) => attributes.ttl !== undefined)
      .toSorted((a, b) => lifetimeOf(b) - lifetimeOf(a));
    const age = Math.min(lifetimeOf(stated), ...renewals);
    const ttl = stated?.attributes.ttl;
    if (
      uncleared === undefined ||
      age <= limit ||
      (ttl === "immutable" && fresh.isVersioned === true)
    )
      return [];
    const fill = route.hops.find((hop) => own.includes(hop) && hop.verb === "write");
    const why =
      ttl === "cleared"
        ? ": no step clears every copy there"
        : ttl === "immutable"
          ? ": readers go on asking for the old key"
          : "";
    const text = `${read.to.name} serves old ${read.name} for ${lasting(age)} after ${uncleared}, and may for ${seconds(limit)}${why}`;
    // An exemption excuses an old copy, but not one that is said to stay for good.
    return unlessExempt(plan, ttl === "forever" && age === Infinity ? [] : fresh.unless, [
      ttl === undefined && age === Infinity ? ask(fill ?? read, "ttl") : gate(text, read),
    ]);
  });
  return [...ofCaches, ...staleClients(plan, route)];
}

/** The change that leaves this copy as it is, if there is one. */
function unclearedBy(plan: Plan, read: Hop, limit: number): string | undefined {
  const after = plan.data(read.name).fresh?.after ?? [];
  const isWrite = (hop: Hop): boolean =>
    stepOf(hop) === `write ${read.name}` && hop.branch === "always";
  const clears = ({ hops }: Route): boolean =>
    hops.some(
      (hop) =>
        isWrite(hop) && hop.to === read.to && timerSeconds(hop) <= limit && reachesEveryCopy(hop),
    );
  if (plan.routes.some((route) => route.task === undefined && clears(route))) return undefined;
  const routes = after.flatMap((id) => plan.route(id) ?? []);
  const changers = routes.filter(({ hops }) => hops.some(isWrite));
  const isSketched = after.some((id) => plan.sketched.includes(id));
  if ((changers.length > 0 || isSketched) && changers.every(clears)) return undefined;
  const [changer] = [...changers, ...routes].filter((route) => !clears(route));
  return changer === undefined ? "a change" : `\`${changer.request}\``;
}

/** A server that clears its own memory leaves that of the others as it is. */
function reachesEveryCopy(hop: Hop): boolean {
  const isOwnRequest = approachOf(hop).at(-1)?.from.kind === "client" && hop.to.shardKey === "";
  return !isLocal(hop) || (routeTo(hop) ?? (isOwnRequest ? "any" : "all")) !== "any";
}

function isRenewal(hop: Hop, { to, name, from }: Hop): boolean {
  if (hop.name !== name || hop.branch !== "always") return false;
  if (hop.verb === "write") return hop.to === to;
  return from === to && !isLocal(hop) && (hop.from === to || hop.parent?.from === to);
}

function staleClients(plan: Plan, { task, hops }: Route): Fault[] {
  const first = hops.find(({ from, to }) => from !== to);
  if (task?.maxAge === undefined || first === undefined) return [];
  const [age, limit] = [secondsOf(first.attributes.browser), plan.value(task.maxAge)];
  if (age === undefined) return [ask(first, "browser")];
  const text = `a client keeps this answer for ${lasting(age)}, where no purge reaches it, and may for ${limit === 0 ? "no time at all" : seconds(limit)}`;
  return age > limit ? [gate(text, first)] : [];
}

function lifetimeOf(hop: Hop | undefined): number {
  return secondsOf(hop?.attributes.ttl) ?? Infinity;
}

function lasting(age: number): string {
  return age === Infinity ? "good" : seconds(age);
}
