import type { Blueprint } from "../../../../designs/calculate/blueprint.ts";
import { trafficOf } from "../../../../designs/calculate/traffic.ts";
import { secondsOf } from "../../../../designs/task/attributes.ts";
import {
  type Hop,
  capacityOf,
  isAwaited,
  isCacheRead,
  isLocal,
  stepOf,
  type Box,
} from "../../../../designs/design/design.ts";
import { percent } from "../../../../designs/quantity/figures.ts";
import type { OwnDesign } from "../../own-design.ts";
import { counted, requestName, roughly, sentences, timeText } from "../spoken-words.ts";
import { type BusyStep, type WhyQuestion, busySteps, placeName } from "./why-question.ts";

/** Below this rate, nobody would ask for a cache. */
const MIN_READS_TO_CACHE = 1_000;
const MIN_HIT_RATE = 0.05;

/** Why a cache on this read, or why none? */
export function cacheQuestions({ blueprint, ours }: OwnDesign): WhyQuestion[] {
  const reads = busySteps(blueprint).filter(
    ({ route, hop }) => hop.verb === "read" && route.task !== undefined,
  );
  return Object.keys(blueprint.task.data).flatMap((data) => {
    const own = reads.filter(({ hop }) => hop.name === data);
    const tiers = own.filter(({ hop }) => blueprint.fallbackOf(hop) === "read");
    const cached = tiers.find(({ hop }) => !isLocal(hop)) ?? tiers[0];
    if (cached !== undefined) return withCache(blueprint, cached);
    const [busiest] = own;
    const isDirect =
      busiest !== undefined &&
      busiest.perSecond >= MIN_READS_TO_CACHE &&
      busiest.route.openLine === undefined &&
      ["sql", "kv"].includes(busiest.hop.to.kind) &&
      isAwaited(busiest.hop) &&
      !busiest.route.hops.some(isCacheRead);
    return isDirect ? withoutCache(blueprint, ours, busiest) : [];
  });
}

function withCache(blueprint: Blueprint, step: BusyStep): WhyQuestion[] {
  const { route, hop, perSecond } = step;
  const behind = [...trafficOf(blueprint, route, {})]
    .slice(route.hops.indexOf(hop) + 1)
    .find(([it]) => it.verb === "read" && it.name === hop.name && it.to !== hop.to);
  if (behind === undefined) return [];
  const [source, { perSecond: misses }] = behind;
  const [cache, store] = [placeName(hop), placeName(source)];
  const hitRate = 1 - misses / perSecond;
  const hotKey = hotKeySentence(blueprint, step, source.to);
  // A server's memory holds too little for ordinary reads, but always has a hot key.
  const isUseless = hitRate < MIN_HIT_RATE && !(isLocal(hop) && hotKey !== undefined);
  const isCdn = hop.to.kind === "cdn";
  const mayAge = blueprint.data(hop.name).fresh !== undefined || !blueprint.data(hop.name).isFile;
  return [
    {
      id: `cache.${hop.name}`,
      boxes: [hop.to.name, source.to.name],
      routes: [route],
      weight: isUseless ? "doubtful" : "major",
      skill: "caching",
      ask: `In ${requestName(route)}, you look for \`${hop.name}\` in ${cache} before you go to ${store}. What does that buy you here, and what do you pay for it?`,
      hint: `Compare the reads that reach ${store} with it and without it. Then think of a change to the data.`,
      points: [
        isUseless
          ? "You see that, as drawn, nearly every read misses"
          : `You put a figure on the gain: about ${roughly(misses)} reads a second reach ${store}, instead of ${roughly(perSecond)}`,
        mayAge
          ? "You say for how long a reader can get an old value"
          : "You say how a copy is removed when its file must no longer be served",
        `You say what happens to ${store} when the cache is empty`,
      ],
      worked: sentences(
        `At peak, this request makes about ${counted(perSecond, "read")} of \`${hop.name}\` a second.`,
        isUseless
          ? `As I drew it, the cache buys almost nothing, because ${blueprint.isAlwaysEmpty(hop) ? "no step fills it" : "it holds too little of the data"}.`
          : `With ${percent(hitRate)} hits, ${roughly(misses)} of them reach ${store}.`,
        !isUseless && isCdn && "The hits are also served from near the user.",
        !isUseless &&
          isLocal(hop) &&
          "A hit needs no network hop, but each server has its own copy.",
        hotKey,
        mayAge
          ? `I pay with stale reads. ${stalenessOf(blueprint, step)}`
          : "I pay with copies that I do not control: a file that must go has to be purged, or to expire.",
        isUseless
          ? "I would either make it work, or remove it."
          : `When the cache is empty, all those reads go to ${store}.`,
        withoutSentence(source, perSecond),
      ),
    },
  ];
}

function withoutCache(blueprint: Blueprint, ours: Blueprint, step: BusyStep): WhyQuestion {
  const { route, hop, perSecond } = step;
  const { reads = Infinity } = capacityOf(hop.to);
  const isCachedByUs =
    ours.route(route.request ?? "")?.hops.some((it) => it.name === hop.name && isCacheRead(it)) ===
    true;
  const { hitRate, fresh } = blueprint.data(hop.name);
  return {
    id: `cache.${hop.name}`,
    boxes: [hop.to.name],
    routes: [route],
    weight: isCachedByUs ? "major" : "minor",
    skill: "caching",
    ask: `Each ${requestName(route)} reads \`${hop.name}\` straight from ${hop.to.name}. Why is that good enough, and what would make you put something in between?`,
    hint: "Compare the reads at peak with what one machine can do. Then ask how old an answer may be.",
    points: [
      `You compare about ${counted(perSecond, "read")} a second with what the store can serve`,
      "You name the gain: there is no second copy to go stale",
      "You say when a cache would pay, and what it would cost",
    ],
    worked: sentences(
      `At peak, that is about ${counted(perSecond, "read")} a second, and one machine serves ${roughly(reads)}.`,
      perSecond <= reads
        ? "So one machine can carry them."
        : `So they keep ${counted(perSecond / reads, "machine")} busy.`,
      "In return, I have no cached copy that can go stale, and one box less to run.",
      hotKeySentence(blueprint, step, hop.to),
      isCachedByUs
        ? `A cache would take about ${percent(hitRate)} of these reads, at the price of old values${fresh === undefined ? "" : `, which the task allows for ${timeText(blueprint.value(fresh.within))}`}.`
        : "A cache would pay only if the same rows were read again and again, and an old value did no harm.",
    ),
  };
}

/** If the task has a hot key here that this store could not serve. */
function hotKeySentence(
  blueprint: Blueprint,
  { route, hop }: BusyStep,
  store: Box,
): string | undefined {
  const hot = blueprint.task.hotKeys.find(
    ({ request, step }) => request === route.request && step === stepOf(hop),
  );
  const { reads = Infinity, keyReads = reads } = capacityOf(store);
  const rate = blueprint.value(hot?.rate ?? "0");
  return rate > keyReads
    ? `One hot key can get ${counted(rate, "read")} a second, and only copies of that key can spread those, not more shards.`
    : undefined;
}

/** What bounds the age of a copy on this sheet, and what the task allows. */
function stalenessOf(blueprint: Blueprint, { hop }: BusyStep): string {
  const [ttl] = blueprint.routes
    .flatMap(({ hops }) => hops)
    .filter(({ to, name }) => to === hop.to && name === hop.name)
    .flatMap(({ attributes }) => attributes.ttl ?? []);
  const seconds = secondsOf(ttl) ?? Infinity;
  const { fresh } = blueprint.data(hop.name);
  const allowed = fresh && blueprint.value(fresh.within);
  if (ttl === "immutable")
    return "Changed data gets a new key, so a reader is only as current as the key that it asks for.";
  if (seconds === Infinity)
    return sentences(
      "My sheet gives the copies no lifetime, so an old value stays until it is removed or evicted.",
      allowed !== undefined &&
        `The task allows only ${timeText(allowed)}, so I would add that lifetime as a backstop.`,
    );
  return sentences(
    `A copy can be up to ${timeText(seconds)} old.`,
    allowed !== undefined &&
      (seconds <= allowed
        ? "The task allows that."
        : `The task allows only ${timeText(allowed)}, so a missed removal breaks that promise.`),
  );
}

function withoutSentence({ to }: Hop, perSecond: number): string | undefined {
  const { reads, role, isDurable } = capacityOf(to);
  if (reads === undefined || role !== "store" || isDurable !== true) return undefined;
  return perSecond <= reads
    ? `The alternative is no cache at all: one machine of ${to.name} could serve the usual peak.`
    : `The alternative is no cache, and at least ${counted(perSecond / reads, "machine")} in ${to.name} for these reads alone.`;
}
