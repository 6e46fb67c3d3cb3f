import type { BoxKind } from "./capacities.ts";

/** A product that has a page among the lessons. */
export interface Technology {
  /** Of its page. */
  readonly name: string;
  readonly title: string;
  /** What a candidate would name it for. */
  readonly purpose: string;
  /** Other names of the product, and products that its page covers too. In lower case. */
  readonly aliases: readonly string[];
  /** The boxes that it could be. */
  readonly kinds: readonly BoxKind[];
  /** Which of those boxes, if most of them are something else. */
  readonly niche?: string;
}

/** In the order to read them. */
export const TECHNOLOGIES: readonly Technology[] = [
  {
    name: "postgresql",
    title: "PostgreSQL",
    purpose: "Rows that must change together",
    aliases: ["postgres"],
    kinds: ["sql"],
  },
  {
    name: "redis",
    title: "Redis",
    purpose: "Small, busy data that can be rebuilt",
    aliases: ["valkey"],
    kinds: ["cache", "bus"],
  },
  {
    name: "kafka",
    title: "Kafka",
    purpose: "Events in order, for many readers",
    aliases: [],
    kinds: ["queue"],
  },
  {
    name: "cassandra",
    title: "Cassandra",
    purpose: "More writes than one machine can take",
    aliases: [],
    kinds: ["kv"],
  },
  {
    name: "dynamodb",
    title: "DynamoDB",
    purpose: "Rows by key, with no servers to run",
    aliases: ["dynamo"],
    kinds: ["kv"],
  },
  {
    name: "elasticsearch",
    title: "Elasticsearch",
    purpose: "Ranked search by words",
    aliases: ["opensearch"],
    kinds: ["search"],
  },
  {
    name: "s3",
    title: "S3",
    purpose: "Large files that are written once",
    aliases: [],
    kinds: ["object"],
  },
  {
    name: "flink",
    title: "Flink",
    purpose: "Counts and joins over a stream",
    aliases: [],
    kinds: ["worker"],
    niche: "for stream processing",
  },
  {
    name: "zookeeper",
    title: "ZooKeeper and etcd",
    purpose: "A few facts that all servers must agree on",
    aliases: ["etcd"],
    kinds: ["kv"],
    niche: "for coordination",
  },
];

/** The technology with this name or alias, in any letter case. */
export function findTechnology(word: string): Technology | undefined {
  const wanted = word.toLowerCase();
  return TECHNOLOGIES.find(({ name, aliases }) => name === wanted || aliases.includes(wanted));
}

/** Those that a text names, in the order in which it names them. */
export function technologiesIn(text: string): Technology[] {
  return [...new Set(text.split(/[^a-z\d]+/i).flatMap((word) => findTechnology(word) ?? []))];
}

/** Those that a box's name mentions, or else those that a box of its kind could be. */
export function technologiesOfBox(name: string, kind: BoxKind): Technology[] {
  const named = technologiesIn(name);
  return named.length > 0 ? named : TECHNOLOGIES.filter(({ kinds }) => kinds.includes(kind));
}
