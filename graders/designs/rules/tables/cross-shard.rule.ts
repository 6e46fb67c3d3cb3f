import type { Calculation } from "../../calculate/calculation.ts";
import type { Step } from "../../model/design.ts";
import type { Choices } from "../../problem/attributes.ts";
import { hasFact } from "../../problem/products.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { inEveryFrontEnd, type Message } from "../../text/message.ts";
import { askFor } from "../ask.ts";
import { type Check, distinct, type Finding, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { isDatabase } from "./keyed-reads.ts";
import { type SplitTransaction, splitTransaction } from "./split-transactions.ts";
import { type SplitUniqueKey, splitUniqueKey } from "./split-unique-keys.ts";
import { boxSubject } from "../../text/box-subject.ts";

const UNIQUE_KEY: SplitUniqueKey = {
  box: "Tweets DB",
  data: "tweets",
  partitionKey: "tweetID",
  columns: ["idempotency_key"],
};
const TRANSACTION: SplitTransaction = {
  box: "Orders DB",
  data: "orders",
  partitionKey: "orderID",
  other: "stock",
};
const TRANSFER: SplitTransaction = {
  box: "Wallet DB",
  data: "accounts",
  partitionKey: "accountID",
  other: "accounts",
};

const MESSAGES = {
  "ask-shard-of-duplicate": defineMessage({
    word: ({ box, data, partitionKey, columns }: SplitUniqueKey): Message => ({
      what: `${boxSubject(box)} partitions \`${data}\` by \`${partitionKey}\`. Two writes arrive with the same \`${columns.join(", ")}\`. Where is that value checked?`,
    }),
    examples: [UNIQUE_KEY],
  }),
  "unique-key-across-shards": defineMessage({
    skill: "partitioning",
    word: (p: SplitUniqueKey & { isIndexClaimed?: boolean }): Message => ({
      what: `Two writes of \`${p.data}\` with the same \`${p.columns.join(", ")}\` can reach different shards of ${p.box}, and both succeed.`,
      why:
        p.isIndexClaimed === true
          ? "This product has no unique index across its shards."
          : `A shard checks a unique key only among its own rows, and \`${p.partitionKey}\` differs between the two writes.`,
      hint: "Partition by something that both writes have in common, or first claim the value in a table that is partitioned by that value.",
      lesson: "shardKey",
      action: inEveryFrontEnd(
        "Change the design, and then take back what the step says about its shards.",
      ),
    }),
    headline: (p) => [
      `A duplicate slips into ${p.box}`,
      "Two writes with the same key reach different shards, and both succeed.",
    ],
    examples: [UNIQUE_KEY, { ...UNIQUE_KEY, isIndexClaimed: true }],
  }),
  "ask-shards-of-transaction": defineMessage({
    word: ({ box, data, partitionKey, other }: SplitTransaction): Message => ({
      what:
        data === other
          ? `${boxSubject(box)} partitions \`${data}\` by \`${partitionKey}\`, and one transaction writes two of its rows. Where does the second row live?`
          : `${boxSubject(box)} partitions \`${data}\` by \`${partitionKey}\`, and one transaction writes both \`${data}\` and \`${other}\`. Where does the row of \`${other}\` live?`,
    }),
    examples: [TRANSACTION, TRANSFER],
  }),
  "transaction-across-shards": defineMessage({
    skill: "partitioning",
    word: ({ box, data, other }: SplitTransaction): Message => ({
      what: `A crash can leave \`${data}\` written and \`${other}\` not, because their rows are on different shards of ${box}.`,
      why: "Each shard commits by itself, so these writes are not one transaction.",
      hint: "Partition both by the same key, or write one of them first and let an outbox or a job finish the other.",
      ...(data === other && {
        what: `A crash can leave one row of \`${data}\` written and the other not, because they are on different shards of ${box}.`,
        hint: "Use a store that commits across shards, or write one row first and let an outbox or a job finish the other.",
      }),
      lesson: "atomicity",
      action: inEveryFrontEnd(
        "Change the design, and then take back what the step says about its shards.",
      ),
    }),
    headline: (p) => [
      "A crash splits a transaction",
      `One shard of ${p.box} commits, and the other does not.`,
    ],
    examples: [TRANSACTION, TRANSFER],
  }),
};

export const CROSS_SHARD_RULE: Rule<typeof MESSAGES> = {
  title: "Unique keys and transactions fit the partition key",
  topic: "schema",
  statement: "In most stores, a unique key or a transaction holds only within one shard.",
  stage: "load",
  check: checkAcrossShards,
  messages: MESSAGES,
  checks: {
    crossShard: {
      tests: "Unique keys and transactions fit the partition keys.",
      comparison: { dependsOnSizes: true },
    },
  },
};

const DUPLICATE_CHOICES: Choices = {
  own: "On the shard of each write's own partition key, which may differ between the two",
  same: "On one shard, because the partition key is computed from what both writes share",
  global: "In an index that the store keeps across all shards",
};
const TRANSACTION_CHOICES: Choices = {
  own: "On the shard of its own key, and each shard commits by itself",
  same: "Always on the same shard, because one value decides the shard of both rows",
  global: "On any shard, and the store runs a two-phase commit",
};

/**
 * Asks about each write whose unique key or transaction may span shards. The check fails
 * only if the answer confirms a flaw.
 */
function checkAcrossShards({ blueprint, sizes }: Calculation): Check[] {
  const findings: Finding[] = [];
  for (const route of blueprint.routes) {
    for (const step of route.steps) {
      const isSharded = (sizes.get(step.to)?.shards ?? 1) > 1;
      if (step.verb !== "write" || !isDatabase(step) || !isSharded) continue;
      const isGlobal = blueprint.steps.some(
        ({ to, attributes }) => to === step.to && attributes.shard === "global",
      );
      const answer = isGlobal ? "global" : step.attributes.shard;
      if (step.attributes.shard === "same") continue;
      if (answer === undefined && hasFact(step.to, "globalUniqueIndex")) continue;

      const key = splitUniqueKey(blueprint, route, step);
      const transaction = splitTransaction(blueprint, route, step);
      if (answer === "global") {
        if (key === undefined || !hasFact(step.to, "noGlobalUniqueIndex")) continue;
        const params = { ...key, isIndexClaimed: true };
        findings.push(gate({ rule: "unique-key-across-shards", params }, step));
      } else if (answer === "own") {
        if (key !== undefined)
          findings.push(gate({ rule: "unique-key-across-shards", params: key }, step));
        else if (transaction !== undefined)
          findings.push(gate({ rule: "transaction-across-shards", params: transaction }, step));
      } else if (key !== undefined) {
        findings.push(
          ask(step, { rule: "ask-shard-of-duplicate", params: key }, DUPLICATE_CHOICES),
        );
      } else if (transaction !== undefined && !hasFact(step.to, "globalTransactions")) {
        const question = { rule: "ask-shards-of-transaction", params: transaction } as const;
        findings.push(ask(step, question, TRANSACTION_CHOICES));
      }
    }
  }
  if (findings.length === 0) return [];
  const label = "Unique keys and transactions across shards";
  return [{ id: "crossShard", label, weight: 0, faults: distinct(findings) }];
}

function ask(step: Step, question: Diagnostic, choices: Choices): Finding {
  const isAboutKey = question.rule === "ask-shard-of-duplicate";
  const rule = isAboutKey ? "unique-key-across-shards" : "transaction-across-shards";
  return { ...askFor(step, "shard", question, choices), mayHide: [{ rule }] };
}
