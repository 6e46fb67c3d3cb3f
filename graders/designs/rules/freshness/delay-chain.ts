import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { consumerOf, type Step, isCacheRead, isLocal, rootOf } from "../../model/design.ts";
import { sum } from "../../quantity/score.ts";
import { secondsOf } from "../../problem/attributes.ts";
import { memoizedBy, weaklyMemoized } from "../../text/memoized.ts";
import { cachesBefore } from "./miss-only-work.rule.ts";
import { delaySecondsOf, serverTimersOf, ttlSecondsOf } from "./timer-delays.ts";
import { periodsToReader } from "./window-delay.ts";

/**
 * One delay between a change and its reader: a timer's period, a stated delay, or the TTL of
 * the cached copy that `read` gets.
 */
export interface Delay {
  readonly seconds: number;
  readonly read?: Step;
}

/** The requests that change some data, and how soon its readers must see that. */
interface Change {
  readonly after: readonly string[];
  readonly limitSeconds: number;
}

/** How far a search has come, backwards from a read towards the change. */
interface Search {
  readonly visited: readonly Route[];
  readonly seconds: number;
  /** The least delay with which any branch of the search has reached each place. */
  readonly reached: Map<string, number>;
}

/**
 * Returns the delays, in order, between a change of some data and a response that shows it.
 * Uses the quickest path by which the request reads that data.
 */
export function delayChain(
  blueprint: Blueprint,
  reader: Route,
  data: string,
  change: Change,
): Delay[] {
  const reads = reader.steps.filter(({ verb, branch }) => verb === "read" && branch !== "rare");
  const own = reads.filter(({ name }) => name === data);
  const cachesOf = weaklyMemoized((read: Step) => cachesBefore(blueprint, read, reader.steps));
  const caches = new Set(own.flatMap(cachesOf));
  const timersOf = memoizedBy(placeOf, (read) => timersBefore(blueprint, reader, read, change));
  const chains: Delay[][] = [];
  for (const source of own) {
    if (caches.has(source)) continue;
    const tiers = reads.filter((it) => it === source || cachesOf(source).includes(it));
    let chain = timersOf(source);
    for (const tier of tiers.toReversed())
      if (tier !== source || blueprint.fallbackOf(tier) !== undefined)
        chain = throughCache(blueprint, tier, chain, change);
    const call = rootOf(source);
    const seconds = secondsOf(call.attributes.browser) ?? 0;
    if (seconds <= change.limitSeconds)
      chain = withCopy(chain, { seconds, read: { ...call, to: call.from } });
    chains.push(chain.filter((it) => it.seconds > 0));
  }
  return quickest(chains) ?? [];
}

function timersBefore(blueprint: Blueprint, reader: Route, read: Step, { after }: Change): Delay[] {
  const window = blueprint.task.windows?.find(
    ({ readIn, data }) =>
      readIn === reader.request && blueprint.data(data).writtenBy.some((id) => after.includes(id)),
  );
  if (window === undefined) return timersUntil(blueprint, read, after) ?? [];
  return (periodsToReader(blueprint, window) ?? []).map((seconds) => ({ seconds }));
}

/**
 * Returns the timers and delays that a change passes before `read` can see it. Undefined if
 * no step brings the change there.
 */
function timersUntil(
  blueprint: Blueprint,
  read: Step,
  after: readonly string[],
  search?: Search,
): Delay[] | undefined {
  // Assume no delay for a store that no step writes, such as a replica, or if the design
  // leaves out a request that makes the change.
  const mayBeCurrent =
    blueprint.writersOf(read.to, read.name).size === 0 ||
    after.some((id) => blueprint.sketched.includes(id));
  if (mayBeCurrent && !isCacheRead(read)) return [];
  if (search !== undefined) {
    // Jobs can feed one another in very many orders, so go on only from the quickest way to a place.
    if ((search.reached.get(placeOf(read)) ?? Infinity) <= search.seconds) return undefined;
    search.reached.set(placeOf(read), search.seconds);
  }
  const visited = search?.visited ?? [];
  const ways: Delay[][] = [];
  for (const route of blueprint.routes) {
    const isJob = route.task?.isInternal !== false;
    if (visited.includes(route) || (!isJob && !after.includes(route.request ?? ""))) continue;
    for (const update of route.steps.filter((step) => isUpdateOf(step, read))) {
      const timers = serverTimersOf(update).map((it) => ({ seconds: it.everySeconds ?? 0 }));
      timers.push({ seconds: delaySecondsOf(blueprint, update) });
      const polls = isJob && consumerOf(update) === undefined;
      const further: Search = {
        visited: [...visited, route],
        seconds: (search?.seconds ?? 0) + totalSeconds(timers),
        reached: search?.reached ?? new Map(),
      };
      const inputs = route.steps
        .filter((it) => polls && it.verb === "read" && it.line <= update.line)
        .map((it) => timersUntil(blueprint, it, after, further));
      const input = quickest(inputs);
      const isUnrelated = visited.length > 0 && inputs.length > 0 && input === undefined;
      if (!isUnrelated) ways.push([...(input ?? []), ...timers]);
    }
  }
  return quickest(ways);
}

/** The same for all reads that see the same updates. */
function placeOf(read: Step): string {
  return [read.to.name, read.name, isLocal(read), isCacheRead(read)].join("\n");
}

/** Whether a step changes what a read finds: a write there, or a server's periodic reload of its memory. */
function isUpdateOf(step: Step, read: Step): boolean {
  if (step.name !== read.name || step.branch !== "always") return false;
  if (step.verb === "write") return step.to === read.to;
  return (
    isLocal(read) && step.from === read.to && !isLocal(step) && step.everySeconds !== undefined
  );
}

/**
 * Adds a cache's TTL to the delays of the source behind it (`behind`), unless an explicit
 * update reaches the cache sooner.
 */
function throughCache(blueprint: Blueprint, read: Step, behind: Delay[], change: Change): Delay[] {
  const steps = blueprint.steps.filter(({ to, name }) => to === read.to && name === read.name);
  const seconds = Math.max(0, ...steps.map(ttlSecondsOf).filter(Number.isFinite));
  const expiry = withCopy(behind, { seconds, read });
  const updates = blueprint.steps.filter((step) => isUpdateOf(step, read));
  // A TTL that is too long by itself is reported as `stale-cache`.
  const unaided = seconds > change.limitSeconds ? behind : expiry;
  if (updates.length === 0)
    return change.after.some((id) => blueprint.sketched.includes(id)) ? behind : unaided;
  // After a purge, the next miss copies the old value back from a cache that was not purged.
  if (updates.every(({ isDelete }) => isDelete) && behind.some((it) => it.read)) return expiry;
  const updated = timersUntil(blueprint, read, change.after);
  return updated === undefined ? unaided : (quickest([updated, expiry]) ?? []);
}

/** Appends a TTL. Between HTTP caches only the longest counts, since they pass on a response's `Age`. */
function withCopy(chain: Delay[], copy: Delay): Delay[] {
  const isHttp = ({ read }: Delay): boolean => ["cdn", "client"].includes(read?.to.kind ?? "");
  const last = chain.at(-1);
  if (copy.seconds === 0) return chain;
  if (last === undefined || !isHttp(last) || !isHttp(copy)) return [...chain, copy];
  return last.seconds >= copy.seconds ? chain : chain.with(-1, copy);
}

function totalSeconds(chain: readonly Delay[]): number {
  return sum(chain.map(({ seconds }) => seconds));
}

function quickest(chains: readonly (Delay[] | undefined)[]): Delay[] | undefined {
  const known = chains.filter((it) => it !== undefined);
  return known.toSorted((a, b) => totalSeconds(a) - totalSeconds(b))[0];
}
