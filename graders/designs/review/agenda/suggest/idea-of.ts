import type { Blueprint } from "../../../calculate/blueprint.ts";
import { type Hop, isCacheRead, isLocal, stepOf } from "../../../design/design.ts";
import { techniqueOf } from "../../../sheet/drawing/print-phrase.ts";
import { attributeOf } from "../../../task/further-attributes.ts";

/** A term of the field, and what it means in plain words. */
export interface Idea {
  readonly name: string;
  readonly meaning: string;
}

const MEANINGS: Readonly<Record<string, string>> = {
  CDN: "Servers near the users keep copies, so most requests never reach yours.",
  "object storage":
    "Files go into a store that is built for them, at a fraction of a database's price.",
  "transactional outbox":
    "The event is stored in the same transaction as the data, so no crash can separate the two.",
  "change data capture":
    "The database itself passes on each change that it stores, so no crash can lose one.",
  "message queue": "The request leaves a message and responds. A worker does the slow part later.",
  "local cache":
    "Each server keeps a short-lived copy in its own memory, and rarely asks the store.",
  "cache-aside": "Look in the cache first. On a miss, read the database, and cache the result.",
  "background job": "A timer starts this work, so it happens even if no request does it.",
  batching: "Collect many changes in memory, and store them in one write.",
  "partition key":
    "The rows are split over shards by one column. A good one spreads the load, and requests know its value.",
  "conditional write":
    "The store checks the row and changes it in one step, so only one of two rivals wins.",
  "idempotency key":
    "Every attempt carries the same ID, so the receiver recognizes a retry and acts only once.",
  "unique constraint": "The database refuses a second row with the same value in that column.",
  TTL: "An entry expires after its time to live, which limits how stale it can get.",
  timeout: "The caller stops waiting after a set time, so slow calls cannot pile up.",
};

/** The ideas that show in a step's shape. An earlier one may include a later one. */
const PATTERNS: Readonly<Record<string, (hop: Hop) => boolean>> = {
  CDN: ({ to }) => to.kind === "cdn",
  "object storage": ({ to }) => to.kind === "object",
  "transactional outbox": ({ name }) => name === "outbox",
  "change data capture": ({ from, outboxOf }) => from === outboxOf,
  "message queue": ({ verb }) => verb === "send",
  "local cache": (hop) => isCacheRead(hop) && isLocal(hop),
  "cache-aside": ({ branch }) => branch === "miss",
  "background job": ({ everySeconds, parent }) => everySeconds !== undefined && !parent,
  batching: ({ everySeconds, verb }) => everySeconds !== undefined && verb === "write",
};

/** The main idea that a change brings into a design. */
export function ideaOf(
  before: Blueprint,
  after: Blueprint,
  topic: string | undefined,
): Idea | undefined {
  const hasMore = (fits: (hop: Hop) => boolean): boolean =>
    after.hops.filter(fits).length > before.hops.filter(fits).length;
  const idea = (name: string, fallback = ""): Idea => ({
    name,
    meaning: MEANINGS[name] ?? fallback,
  });
  for (const [name, fits] of Object.entries(PATTERNS)) if (hasMore(fits)) return idea(name);
  for (const hop of after.hops)
    for (const [attribute, value] of Object.entries(hop.attributes)) {
      const name = techniqueOf(attribute, value);
      if (name && hasMore((it) => stepOf(it) === stepOf(hop) && it.attributes[attribute] === value))
        return idea(name, attributeOf(after.task, attribute)?.choices[value]?.replace(/\.?$/, "."));
    }
  const countUnique = ({ design }: Blueprint): number =>
    design.keys.model.tables.flatMap(({ keys }) => keys).filter((it) => it.kind === "unique")
      .length;
  if (topic === "retry" && countUnique(after) > countUnique(before))
    return idea("unique constraint");
  const hasOtherKey = before.design.boxes.some((old) =>
    after.design.boxes.some(({ name, shardKey }) => name === old.name && shardKey !== old.shardKey),
  );
  return hasOtherKey ? idea("partition key") : undefined;
}
