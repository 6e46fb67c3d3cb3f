import type { Rule } from "../../../designs/text/diagnostic.ts";
import { EDITIONS } from "../../../designs/messages/topics/editions.ts";
import { ESTIMATES } from "../../../designs/messages/topics/estimates.ts";
import { FORMAT_2_RULES } from "../../../designs/messages/topics/format-2-rules.ts";
import { OLD_FORMATS } from "../../../designs/messages/topics/old-formats.ts";
import { PROPOSALS } from "../../../designs/messages/topics/proposals.ts";
import { READING } from "../../../designs/messages/topics/reading.ts";
import { REMEDIES } from "../../../designs/messages/topics/remedies.ts";
import { ROUNDS } from "../../../designs/messages/topics/rounds.ts";
import { RULINGS } from "../../../designs/messages/topics/rulings.ts";
import { SHEET } from "../../../designs/messages/topics/sheet.ts";
import { STEP_QUESTIONS } from "../../../designs/messages/topics/step-questions.ts";
import { STORE_GROWTH } from "../../../designs/messages/topics/store-growth.ts";
import { TO_DO } from "../../../designs/messages/topics/to-do.ts";
import { QUANTITIES } from "../../../designs/quantity/quantity-notes.ts";
import type { Skill } from "../../../designs/task/skills.ts";

/** An estimate counts by how near it is, so no rule stands for estimating. */
const RULES_OF_SKILLS: Readonly<Record<Exclude<Skill, "estimating">, readonly Rule[]>> = {
  apis: [
    "operation-takes-too-much",
    "operation-lacks-input",
    "operation-lacks-output",
    "operation-returns-everything",
    "operation-lacks-cursor",
    "operation-pages-by-offset",
    "operation-unsafe-to-retry",
    "operation-believes-caller",
    "operation-writes-by-get",
    "operation-wrong-status",
    "operation-harmful-status",
  ],
  "data-modeling": [
    "table-lacks-primary-key",
    "table-lacks-index",
    "table-lacks-named-index",
    "column-missing",
    "rows-in-one-row",
    "lookup-scans",
    "lookup-by-wrong-key",
    "lookup-lacks-partition",
    "lookup-unsorted",
    "key-too-narrow",
    "identity-not-unique",
    "no-key-refuses-duplicate",
    "link-missing",
    "money-inexact",
    "id-too-small",
    "file-in-row",
    "wrong-kind-of-store",
    "write-not-durable",
    "queue-as-database",
    "files-in-database",
    "rows-in-object-store",
  ],
  bottlenecks: [
    "box-overloaded",
    "store-full",
    "provider-overloaded",
    "request-too-slow",
    "polls-too-seldom",
    "step-too-late",
    "requests-not-spread",
    "message-to-all-machines",
    "too-expensive",
    "too-many-machines",
    "idle-machines",
  ],
  caching: [
    "stale-cache",
    "stale-client",
    "source-too-slow",
    "cache-not-filled",
    "cache-never-filled",
    "miss-without-fallback",
    "step-only-on-miss",
    "overloaded-without-cache",
    "too-many-caches",
  ],
  partitioning: [
    "hot-key-reads",
    "hot-key-writes",
    "hot-shard",
    "read-of-all-shards",
    "hot-partition",
    "partitioned-by-time",
    "overloaded-by-hot-key",
    "data-without-owner",
  ],
  replication: [
    "single-machine-stops-request",
    "single-machine-loses-messages",
    "single-machine-loses-data",
    "single-region-stops-request",
    "single-region-loses-data",
    "no-majority-of-regions",
    "write-not-replicated",
    "regions-conflict",
    "stale-regional-read",
    "overloaded-without-zone",
    "overloaded-without-region",
  ],
  queues: [
    "dual-write",
    "repair-job-misses-rows",
    "answer-before-disk",
    "message-not-kept",
    "acknowledged-too-early",
    "send-not-confirmed",
    "hand-off-not-awaited",
    "done-too-early",
    "sent-before-stored",
    "needless-wait",
    "answer-too-early",
    "device-never-told",
    "message-to-any-machine",
    "connection-not-recorded",
  ],
  retries: [
    "written-twice",
    "called-twice",
    "duplicate-marked-too-early",
    "overloaded-by-slow-provider",
  ],
  races: ["lost-update", "several-owners", "id-collision", "id-too-long"],
};

const RULES_OF_NO_SKILL: readonly Rule[] = [
  // Something is not drawn or written yet.
  "no-steps",
  "step-missing",
  "read-never-written",
  "requests-undrawn",
  "api-empty",
  "operation-missing",
  "data-model-empty",
  "table-missing",
  "table-absent",
  "machines-missing",
  "copies-missing",
  "shards-missing",
  "shard-key-missing",
  "poll-interval-missing",
  "not-answered",
  "answer-not-shown",
  // A slip of notation, or a name that kata does not know.
  "steps-unconfirmed",
  "starts-inside",
  "work-on-wrong-kind",
  "store-reached-directly",
  "gateway-reaches-store",
  "data-not-listed",
  "step-only-after-failure",
  "several-answers",
  "shard-key-unknown",
  "api-too-long",
  "too-many-operations",
  "api-to-match",
  "operation-incomplete",
  "operation-unreadable",
  "operation-read-as-detail",
  "operation-without-method",
  "too-many-tables",
  "too-many-columns",
  "too-few-columns",
  "table-unmatched",
  "column-unmatched",
  "table-merged",
  "table-lacks-columns",
  "table-lacks-named-columns",
  "table-unreadable",
  "key-of-unknown-table",
  "key-without-table",
  "column-has-two-roles",
  // kata only asks.
  "ask-operation",
  "ask-operation-input",
  "ask-operation-output",
  "ask-operation-status",
  "ask-whose-id",
  "ask-input-value",
  "ask-repeat-effect",
  "ask-table",
  "ask-table-column",
  "ask-lookup",
  "ask-sort-key",
  "ask-key-repeats",
  "ask-id-source",
  "ask-link",
  "ask-unconnected-box",
  "ask-unread-store",
  "ask-what-spreads",
  // A note that costs no points.
  "api-without-errors",
  "operation-may-lack",
  "operation-verb-in-path",
  "operation-get-with-body",
  "operation-without-paging",
  "operation-trusts-caller",
  "operation-redirect-without-status",
  "operation-returns-boolean",
  "table-unordered",
  "key-without-order",
  "key-overflows-in-time",
  "key-overflows",
  "key-too-short",
  "column-holds-media",
  "column-grows-without-bound",
  // Another finding says the same.
  "overloaded-with-all-zones",
  "table-fails-request",
  // The task decides the skill: see question-skills.ts and flaw-skills.ts.
  "known-flaw",
  "wrong-answer",
  "answer-lacks-support",
  // A mistake that belongs to none of the skills.
  "wrong-order",
  "order-not-awaited",
  "box-without-purpose",
  "boxes-only-forward",
  "queue-only-copied",
  "data-never-read",
];

/** These only word notation, questions, advice, the reasons for a wrong estimate, or older formats. */
const TOPICS_OF_NO_SKILL = {
  ...EDITIONS,
  ...ESTIMATES,
  ...FORMAT_2_RULES,
  ...OLD_FORMATS,
  ...PROPOSALS,
  ...QUANTITIES,
  ...READING,
  ...REMEDIES,
  ...ROUNDS,
  ...RULINGS,
  ...SHEET,
  ...STEP_QUESTIONS,
  ...STORE_GROWTH,
  ...TO_DO,
};

/** Every rule, with the skill that breaking it says something about, if any. */
export const RULE_SKILLS: ReadonlyMap<string, Skill | undefined> = new Map<
  string,
  Skill | undefined
>([
  ...[...RULES_OF_NO_SKILL, ...Object.keys(TOPICS_OF_NO_SKILL)].map(
    (rule) => [rule, undefined] as const,
  ),
  ...Object.entries(RULES_OF_SKILLS).flatMap(([skill, rules]) =>
    rules.map((rule) => [rule, skill as Skill] as const),
  ),
]);
