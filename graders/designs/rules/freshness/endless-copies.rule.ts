import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { consumerOf, type Hop, isCacheRead, isLocal, stepOf } from "../../design/design.ts";
import { seconds } from "../../quantity/figures.ts";
import { secondsOf } from "../../task/attributes.ts";
import type { Message } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";
import { ask } from "../ask.ts";
import { type Fault, gate } from "../check.ts";
import { unlessExempt } from "../conditions/conditions.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { approachOf, routeTo } from "../steps/owners.ts";
import { timerSeconds } from "./late-steps.rule.ts";
import { cachesBefore } from "./miss-only-work.rule.ts";

/** An age of null never ends. */
function lasting(ageSeconds: number | null): string {
  return ageSeconds === null ? "indefinitely" : `for up to ${seconds(ageSeconds)}`;
}

const WHY_STALE: Readonly<Record<string, string>> = {
  cleared:
    "You rely on clearing the cache when the data changes, but no step clears every cached copy there.",
  immutable: "A changed value gets a new cache key, but readers keep asking for the old key.",
};

const MESSAGES = {
  "stale-cache": defineMessage({
    skill: "caching",
    isOmission: true,
    word: (p: {
      box: string;
      data: string;
      /** What the cache holds, if that is only made from the data. */
      derived?: string | undefined;
      /** The request that changes the data. */
      changer?: string | undefined;
      ageSeconds: number | null;
      limitSeconds: number;
      ttl?: string | undefined;
    }): Message => {
      const stale =
        p.derived === undefined
          ? `outdated \`${p.data}\``
          : `\`${p.derived}\` built from outdated \`${p.data}\``;
      const change =
        p.changer === undefined ? "the data changes" : `${theRequest(p.changer)} changes the data`;
      return {
        what: `After ${change}, ${p.box} keeps serving ${stale} ${lasting(p.ageSeconds)}. The task allows at most ${seconds(p.limitSeconds)}.`,
        why:
          WHY_STALE[p.ttl ?? ""] ?? "Readers do not see the change until the cached copy expires.",
        hint: "Give the cached copy a shorter lifetime (TTL), or delete it whenever the data changes.",
        lesson: "staleCache",
      };
    },
    examples: [
      { box: "Redis", data: "links", changer: "remove", ageSeconds: 3_600, limitSeconds: 60 },
      {
        box: "CDN",
        data: "prices",
        derived: "pages",
        ageSeconds: null,
        limitSeconds: 60,
        ttl: "cleared",
      },
    ],
  }),
  "stale-client": defineMessage({
    skill: "caching",
    word: (p: { ageSeconds: number | null; limitSeconds: number }): Message => ({
      what:
        p.limitSeconds === 0
          ? `The user's browser or app caches this response ${lasting(p.ageSeconds)}, but the task needs every request to reach your servers.`
          : `The user's browser or app caches this response ${lasting(p.ageSeconds)}, but the task allows at most ${seconds(p.limitSeconds)}.`,
      why: "You cannot clear a cache on somebody else's device.",
      hint: "Make the cached response expire sooner.",
      lesson: "staleCache",
    }),
    examples: [
      { ageSeconds: null, limitSeconds: 60 },
      { ageSeconds: 3_600, limitSeconds: 0 },
    ],
  }),
};

export const ENDLESS_COPIES_RULE: Rule<typeof MESSAGES> = {
  title: "A cached copy does not outlive a change",
  since: 1,
  stage: "request",
  needsAllRequests: true,
  find: endlessCopies,
  messages: MESSAGES,
};

/** A cached copy of data that changes must expire soon, be renewed often, or be cleared by every change. */
function endlessCopies(blueprint: Blueprint, route: Route): Fault[] {
  const all = blueprint.routes.flatMap(({ hops }) => hops);
  const copies = route.hops
    .filter(isCacheRead)
    .flatMap((read) => [...contentsOf(blueprint, read, route)].map((data) => ({ read, data })));
  const ofCaches = copies.flatMap(({ read, data }) => {
    const { fresh } = blueprint.data(data);
    const own = all.filter(({ to, name }) => to === read.to && name === read.name);
    if (fresh === undefined || (data === read.name && own.find(isCacheRead) !== read)) return [];
    const limit = blueprint.value(fresh.within);
    const change = unclearedChange(blueprint, read, data, limit);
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
    if (change === undefined || age <= limit || (ttl === "immutable" && fresh.isVersioned === true))
      return [];
    const fill = route.hops.find((hop) => own.includes(hop) && hop.verb === "write");
    const params = {
      box: read.to.name,
      data,
      derived: data === read.name ? undefined : read.name,
      changer: change.request,
      ageSeconds: age === Infinity ? null : age,
      limitSeconds: limit,
      ttl,
    };
    // An exemption excuses an old copy, but not one that is said to stay for good.
    return unlessExempt(blueprint, ttl === "forever" && age === Infinity ? [] : fresh.unless, [
      ttl === undefined && age === Infinity
        ? ask(fill ?? read, "ttl")
        : gate({ rule: "stale-cache", params }, read),
    ]);
  });
  return [...ofCaches, ...staleClients(blueprint, route)];
}

/** A cached answer is as old as all that only its misses read. A cache that its writers keep current is no answer. */
function contentsOf(blueprint: Blueprint, cache: Hop, { hops }: Route): Set<string> {
  if (blueprint.fallbackOf(cache) === "rebuild" && blueprint.isFilled(cache))
    return new Set([cache.name]);
  const reads = hops.filter(({ verb }) => verb === "read");
  const onHit = reads
    .filter((hop) => !cachesBefore(blueprint, hop, hops).includes(cache))
    .map(({ name }) => name);
  return new Set([
    cache.name,
    ...reads.map(({ name }) => name).filter((name) => !onHit.includes(name)),
  ]);
}

/** The change that leaves this copy as it is, if there is one. */
function unclearedChange(
  blueprint: Blueprint,
  read: Hop,
  data: string,
  limit: number,
): { request: string | undefined } | undefined {
  const after = blueprint.data(data).fresh?.after ?? [];
  const isWrite = (hop: Hop): boolean =>
    stepOf(hop) === `write ${read.name}` && hop.branch === "always";
  const clears = ({ hops }: Route): boolean =>
    hops.some(
      (hop) =>
        isWrite(hop) && hop.to === read.to && timerSeconds(hop) <= limit && reachesEveryCopy(hop),
    );
  if (blueprint.routes.some((route) => route.task === undefined && clears(route))) return undefined;
  const routes = after.flatMap((id) => blueprint.route(id) ?? []);
  const changers = routes.filter(({ hops }) =>
    hops.some((hop) => isWrite(hop) || stepOf(hop) === `write ${data}`),
  );
  const isSketched = after.some((id) => blueprint.sketched.includes(id));
  if ((changers.length > 0 || isSketched) && changers.every(clears)) return undefined;
  const [changer] = [...changers, ...routes].filter((route) => !clears(route));
  return { request: changer?.request };
}

/** A server that clears its own memory, or its region's cache, leaves the others as they are. */
function reachesEveryCopy(hop: Hop): boolean {
  if ((hop.to.regions ?? 1) > 1 && consumerOf(hop) === undefined && routeTo(hop) !== "all")
    return false;
  const isOwnRequest = approachOf(hop).at(-1)?.from.kind === "client" && hop.to.shardKey === "";
  return !isLocal(hop) || (routeTo(hop) ?? (isOwnRequest ? "any" : "all")) !== "any";
}

function isRenewal(hop: Hop, { to, name, from }: Hop): boolean {
  if (hop.name !== name || hop.branch !== "always") return false;
  if (hop.verb === "write") return hop.to === to;
  return from === to && !isLocal(hop) && (hop.from === to || hop.parent?.from === to);
}

function staleClients(blueprint: Blueprint, { task, hops }: Route): Fault[] {
  const first = hops.find(({ from, to }) => from !== to);
  if (task?.maxAge === undefined || first === undefined) return [];
  const [age, limit] = [secondsOf(first.attributes.browser), blueprint.value(task.maxAge)];
  // A request that caches nothing on its way is not asked.
  if (age === undefined) return hops.some(isCacheRead) ? [ask(first, "browser")] : [];
  const params = { ageSeconds: age === Infinity ? null : age, limitSeconds: limit };
  return age > limit ? [gate({ rule: "stale-client", params }, first)] : [];
}

function lifetimeOf(hop: Hop | undefined): number {
  return secondsOf(hop?.attributes.ttl) ?? Infinity;
}
