import {
  type AttributeName,
  attributeOf,
  type Choices,
  type DesignTask,
  isAttributeName,
  type TypedStep,
  spacedDuration,
} from "../../../../graders/designs/index.ts";
import { type Ends, isWrite } from "../text/typed-parts.ts";

const TOPICS: Readonly<Record<AttributeName, string>> = {
  mode: "If the row already exists",
  guard: "If two requests write at once",
  key: "What makes a retry safe",
  param: "Idempotency key in the API",
  column: "Column for the idempotency key",
  id: "Where a new row's ID comes from",
  state: "The row's status",
  commit: "In the previous write's transaction",
  shard: "Which shards it involves",
  spread: "What spreads the requests",
  route: "Which machine or partition gets it",
  ttl: "When the cached copy expires (TTL)",
  browser: "When the browser's cache expires",
  ack: "When the message is acknowledged",
  copy: "Which regions it waits for",
  timeout: "Timeout",
  fail: "If this step fails",
};
const FURTHER_TOPICS: Readonly<Record<string, string>> = {
  retries: "Retries",
  backoff: "The wait between retries",
  budget: "Retry budget",
  shed: "Load shedding",
  breaker: "Circuit breaker",
  coalesce: "Request coalescing",
  split: "Into how many parts it is split",
  readers: "Who makes its reads",
  knows: "Which partition key it knows",
  sharedBy: "Who gets the same cached copy",
  filledBy: "How its store is filled",
  input: "What its timer works on",
  runs: "Which request it runs",
};

/** The attributes common to all design problems. Problem-specific attributes are set in Review. */
export const ALL_ATTRIBUTES: readonly string[] = [
  ...Object.keys(TOPICS),
  ...Object.keys(FURTHER_TOPICS),
];

/** What an attribute is about, in a few words. */
export function topicOf(task: DesignTask, name: string): string {
  if (isAttributeName(name)) return TOPICS[name];
  return FURTHER_TOPICS[name] ?? attributeOf(task, name)?.ask ?? name;
}

export function meaningOf(task: DesignTask, name: string, value: string): string {
  const { choices = {} } = attributeOf(task, name) ?? {};
  if (Object.hasOwn(choices, value)) return choices[value] ?? value;
  if (name === "route")
    return value
      .replace(/^by:(.*)/, "Always the same machine for the same $1")
      .replace(/^salted:(.*)/, "Each $1 is spread over many rows or partitions");
  if (!isDuration(name)) return value;
  return Number.parseFloat(value) === 0 ? "Immediately" : `After ${spacedDuration(value)}`;
}

function isDuration(name: string): boolean {
  return ["ttl", "browser", "timeout"].includes(name);
}

/** The keys by which the task's data can be divided. */
function keysOf({ data }: DesignTask): string[] {
  const keys = Object.values(data).flatMap(({ shardKeys, shared }) => [
    ...Object.keys(shardKeys),
    ...(shared?.by ?? []),
  ]);
  return [...new Set(keys)].toSorted();
}

/** The values of an attribute that suit this operation. */
export function choicesOf(
  task: DesignTask,
  name: string,
  operation: TypedStep["operation"],
): Choices {
  const values =
    name === "ack"
      ? operation === "send"
        ? ["none", "stored"]
        : ["before", "after"]
      : name === "state" && operation !== "read"
        ? ["done", "pending", "failed"]
        : Object.keys(attributeOf(task, name)?.choices ?? {});
  const byKey = name === "route" ? keysOf(task).map((key) => `by:${key}`) : [];
  return Object.fromEntries([...values, ...byKey].map((it) => [it, meaningOf(task, name, it)]));
}

/** The attributes to suggest for a step. Omits `column` and `commit`, which kata asks about when needed. */
export function attributesFor(
  task: DesignTask,
  { from, to }: Ends,
  { operation }: TypedStep,
): AttributeName[] {
  const [writes, isRemote] = [isWrite(operation), from !== to];
  const isData = writes || operation === "read";
  const isCopy = !isRemote || to.kind === "cache" || to.kind === "cdn";
  const offers: [AttributeName, boolean][] = [
    ["timeout", isRemote],
    ["fail", isRemote],
    ["route", isRemote],
    ["copy", isData && task.regions !== undefined],
    ["ttl", isData && isCopy],
    ["browser", from.kind === "client"],
    ["ack", operation === "send" || operation === "deliver"],
    ["key", writes || operation === "call" || operation === "send"],
    ["guard", isData],
    ["mode", operation === "write"],
    ["id", operation === "write"],
    ["state", isData && !isCopy],
  ];
  return offers.flatMap(([name, isOffered]) => (isOffered ? name : []));
}
