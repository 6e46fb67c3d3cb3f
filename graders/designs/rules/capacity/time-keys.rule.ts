import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Message } from "../../text/message.ts";
import { PARTITION_KEY_PROBE } from "./shard-keys.rule.ts";
import { type Check, distinct, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { boxSubject } from "../../text/box-subject.ts";

const MESSAGES = {
  "partitioned-by-time": defineMessage({
    skill: "partitioning",
    word: (p: { box: string }): Message => ({
      what: `${boxSubject(p.box)} is partitioned by time, so all new data goes to the same partition.`,
      why: "That partition is overloaded while the others sit idle.",
      knownAs: "a hot partition",
      hint: "Pick a partition key that has many different values in use at any moment.",
      lesson: "shardKey",
    }),
    headline: (p) => [
      `One shard of ${p.box} does everything`,
      "All new data lands on it, while the others sit idle.",
    ],
    examples: [{ box: "Kafka" }],
  }),
};

export const TIME_KEYS_RULE: Rule<typeof MESSAGES> = {
  title: "No box is partitioned by time",
  topic: "load",
  stage: "design",
  check: checkTimeKeys,
  messages: MESSAGES,
  checks: {
    timeKey: {
      tests: "No box is partitioned by time.",
      interview: { ...PARTITION_KEY_PROBE, order: 120 },
    },
  },
};

/**
 * Finds boxes partitioned by time, where all new rows hit one partition. `checkShardKeys`
 * covers the data that the design problem lists.
 */
function checkTimeKeys(blueprint: Blueprint): Check[] {
  const findings = blueprint.steps.flatMap((step) => {
    const { to, attributes } = step;
    const { keys = [], byData = new Map() } = blueprint.design.partitions.get(to) ?? {};
    const isSplit =
      to.kind !== "object" &&
      to.kind !== "warehouse" &&
      (to.capacity.role !== "store" || to.shards !== 1);
    const isByTime =
      attributes.route === "by:time" ||
      (keys.includes("time") && ![...byData.values()].includes("time"));
    return isSplit && isByTime
      ? gate({ rule: "partitioned-by-time", params: { box: to.name } }, step)
      : [];
  });
  return findings.length === 0
    ? []
    : [{ id: "timeKey", label: "Partitioning by time", weight: 0, faults: distinct(findings) }];
}
