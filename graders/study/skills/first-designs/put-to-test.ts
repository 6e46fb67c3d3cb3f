import type { Blueprint, Route } from "../../../designs/calculate/blueprint.ts";
import { keyedData } from "../../../designs/calculate/shard-key.ts";
import { type Hop, isCacheRead, stepOf } from "../../../designs/design/design.ts";
import type { Check } from "../../../designs/rules/check.ts";
import { isDatabase, keyedReads } from "../../../designs/rules/tables/keyed-reads.ts";
import { LETTERS } from "../../../designs/task/option-letters.ts";
import type { DrawnDesign } from "./drawn-design.ts";

/** What a design must have before it can fail a check. */
const NEEDS = new Map<string, (design: DrawnDesign) => boolean>([
  ["latency", ({ ownRequests }) => ownRequests.some(({ task }) => task?.maxLatency !== undefined)],
  // A request that is left out costs nothing.
  ["cost", ({ blueprint }) => blueprint.sketched.length === 0],
  ["coldCache", ({ blueprint }) => hopsOf(blueprint).some((hop) => readsOwnCache(blueprint, hop))],
  [
    "slowProvider",
    ({ blueprint }) => hopsOf(blueprint).some((hop) => stepOf(hop) === "call provider"),
  ],
  ["hotKey", ({ blueprint }) => reachesHotKeys(blueprint)],
  ["shardKeys", ({ blueprint }) => hasChosenPartitionKey(blueprint)],
  [
    "lookups",
    ({ blueprint }) => keyedReads(blueprint).every(({ placements }) => placements.length > 0),
  ],
]);

/** A check also passes where there is nothing to check, which shows no skill. */
export function isPutToTest(design: DrawnDesign, check: string): boolean {
  const question = /^question\.(.+)/.exec(check)?.[1];
  if (question !== undefined) return isOwnAnswer(design.blueprint, question);
  return NEEDS.get(check)?.(design) ?? true;
}

/** Whether the load follows from the author's own steps and sizes, and every box carries it. */
export function carriesLoad({ verdict }: DrawnDesign): boolean {
  const isInDoubt = ({ id, faults }: Check): boolean =>
    id.startsWith("request.")
      ? faults.some(({ isQuestion }) => isQuestion)
      : (id === "sizes" || id === "peak") && faults.length > 0;
  return verdict.isComputed && !verdict.checks.some(isInDoubt);
}

/** Whether a request goes straight to a database for data that our design caches. */
export function lacksCache({ blueprint, ours }: DrawnDesign): boolean {
  const isUncached = ({ request = "", hops }: Route, name: string): boolean =>
    ours.route(request)?.hops.some((hop) => hop.name === name && readsOwnCache(ours, hop)) ===
      true && !hops.some((hop) => hop.name === name && isCacheRead(hop));
  return blueprint.routes.some((route) =>
    route.hops.some((hop) => hop.verb === "read" && isDatabase(hop) && isUncached(route, hop.name)),
  );
}

/** A CDN fills itself, so it tests only an author who has said how long it keeps a copy. */
export function readsOwnCache(blueprint: Blueprint, hop: Hop): boolean {
  const isOwn = hop.to.kind === "cache" || (hop.to.kind === "cdn" && "ttl" in hop.attributes);
  return isOwn && blueprint.fallbackOf(hop) !== undefined;
}

function reachesHotKeys(blueprint: Blueprint): boolean {
  return blueprint.task.hotKeys.every(({ request, step }) => {
    const hop = blueprint.route(request)?.hops.find((it) => stepOf(it) === step);
    return hop !== undefined && hop.to.kind !== "cdn";
  });
}

function hasChosenPartitionKey(blueprint: Blueprint): boolean {
  return blueprint.design.boxes.some(
    (box) => (box.shards ?? 1) > 1 && box.shardKey !== "" && keyedData(blueprint, box).length > 0,
  );
}

/** A round takes it on trust that the requests which are left out have what an answer needs. */
function isOwnAnswer(blueprint: Blueprint, id: string): boolean {
  const [letter] = blueprint.design.answers.get(id)?.letters ?? [];
  const atStep = hopsOf(blueprint).find(({ attributes }) => id in attributes)?.attributes[id];
  const option = blueprint.task.questions[id]?.options.find((it, at) =>
    atStep === undefined ? LETTERS[at] === letter : it.id === atStep,
  );
  return (
    option?.needs
      .flatMap(({ anyOf }) => anyOf)
      .every((it) => !("in" in it && blueprint.sketched.includes(it.in ?? ""))) ?? false
  );
}

function hopsOf({ routes }: Blueprint): Hop[] {
  return routes.flatMap(({ hops }) => hops);
}
