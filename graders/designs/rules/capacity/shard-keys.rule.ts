import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Calculation } from "../../calculate/calculation.ts";
import { keyedData, spreadOf } from "../../calculate/shard-key.ts";
import type { Box } from "../../design/design.ts";
import { percent } from "../../quantity/figures.ts";
import type { Message } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";
import type { Check, Fault } from "../check.ts";
import { defineMessage, type InterviewAdvice, type Rule } from "../rule.ts";

interface ShardedData {
  readonly box: string;
  readonly data: string;
  readonly key: string;
  readonly shards: number;
}

const MESSAGES = {
  "hot-shard": defineMessage({
    skill: "partitioning",
    word: (p: ShardedData & { share: number }): Message => ({
      what: `${p.box} partitions \`${p.data}\` by \`${p.key}\`, so one of its ${p.shards} shards gets ${percent(p.share)} of the traffic.`,
      why: "That shard is overloaded while the others sit idle.",
      hint: "Pick a partition key that has many different values, none of them much busier than the rest.",
      lesson: "shardKey",
    }),
    examples: [{ box: "DB", data: "tweets", key: "userID", shards: 40, share: 0.2 }],
  }),
  "read-of-all-shards": defineMessage({
    skill: "partitioning",
    word: (p: ShardedData & { request: string }): Message => ({
      what: `${p.box} partitions \`${p.data}\` by \`${p.key}\`. That key does not tell ${theRequest(p.request)} where to look, so it has to ask all ${p.shards} shards.`,
      why: "Every shard then handles every one of these reads, so adding shards does not help.",
      hint: "Pick a partition key whose value this request knows before it reads.",
      lesson: "scatter",
    }),
    examples: [{ box: "DB", data: "tweets", key: "userID", shards: 40, request: "feed" }],
  }),
};
/** How the interviewer asks about any bad partition key. */
export const PARTITION_KEY_PROBE: InterviewAdvice = {
  scene: "Look at your partition keys. In which box do more shards not help",
  asksForBox: true,
  hint: "Does the busiest read know the key? Do today's writes all have the same one?",
  worked:
    "Partition by something that the busiest request knows, and that has many evenly used values. Time sends all new writes to one shard, and a key that the reader lacks makes it ask every shard.",
};

export const SHARD_KEYS_RULE: Rule<typeof MESSAGES> = {
  title: "Partition keys suit the reads and writes",
  since: 1,
  stage: "load",
  check: checkShardKeys,
  messages: MESSAGES,
  checks: {
    shardKeys: {
      tests: "The partition keys suit the reads and writes.",
      comparison: { dependsOnSizes: true },
      evidence: {
        skill: "partitioning",
        needsSizes: true,
        isPutToTest: hasChosenPartitionKey,
      },
      interview: {
        ...PARTITION_KEY_PROBE,
        order: 110,
        gap: "Partition keys",
        lesson: "partitioning",
        katas: ["table-partitioning", "consistent-hashing"],
      },
    },
  },
};

/** A key is bad if it makes a shard hot, or has a request ask every shard where another key would not. */
function checkShardKeys({ blueprint, sizes }: Calculation): Check[] {
  const keyed = [...sizes].flatMap(([box, { shards }]) =>
    shards > 1 ? judgedData(blueprint, box).map((name) => ({ box, shards, name })) : [],
  );
  const faults = keyed.flatMap(({ box, shards, name }): Fault[] => {
    const { key = "", hotShare = 0, scatters = [] } = spreadOf(blueprint, box, name) ?? {};
    const sharded = { box: box.name, data: name, key, shards };
    const place = { isGate: hotShare === 1, line: box.line, box: box.name };
    const hasBetter = Object.values(blueprint.data(name).shardKeys).some(
      (it) => it.hotShare === 0 && it.scatters.length === 0,
    );
    const askers = scatters.filter((id) =>
      blueprint
        .route(id)
        ?.hops.some((hop) => hop.to === box && hop.name === name && hop.verb === "read"),
    );
    const core = askers.find((id) => blueprint.task.coreRequests?.includes(id));
    const asker = core ?? askers[0];
    if (hotShare === 1 || hotShare * shards > blueprint.edition.thresholds.hotShard)
      return [{ rule: "hot-shard", params: { ...sharded, share: hotShare }, ...place }];
    if (asker === undefined || !hasBetter) return [];
    const isGate = core !== undefined && shards > blueprint.edition.thresholds.scatteredShards;
    return [
      { rule: "read-of-all-shards", params: { ...sharded, request: asker }, ...place, isGate },
    ];
  });
  return keyed.length === 0
    ? []
    : [{ id: "shardKeys", label: "Partition keys", weight: 10, faults }];
}

/** The data in a box whose partition key is judged. */
function judgedData(blueprint: Blueprint, box: Box): string[] {
  if (box.kind !== "cache" || !blueprint.edition.settings.judgesCacheKeys)
    return keyedData(blueprint, box);
  return [...blueprint.heldBy(box).keys()].filter(
    (name) => spreadOf(blueprint, box, name) !== undefined,
  );
}

function hasChosenPartitionKey(blueprint: Blueprint): boolean {
  return blueprint.design.boxes.some(
    (box) => (box.shards ?? 1) > 1 && box.shardKey !== "" && keyedData(blueprint, box).length > 0,
  );
}
