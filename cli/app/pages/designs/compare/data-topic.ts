import {
  type ComparedData,
  type DataDifference,
  formatQuantity,
  mapPair,
  type DataPlace,
} from "../../../../../graders/designs/index.ts";
import { KINDS } from "../../../whiteboard/layout/kinds.ts";
import type { Topic } from "./topic.ts";

const DIFFERENCES: Readonly<Record<DataDifference, string>> = {
  stores: "The designs keep this data in different kinds of store.",
  partitionKey:
    "The partition keys differ. The key decides which requests can be served by a single shard.",
  tableKeys: "The tables have different keys. The keys decide which lookups avoid a scan.",
  size: "One design has many more machines in the box that holds this data.",
};

export function dataTopic({ id, label, places, differences }: ComparedData): Topic {
  return {
    title: `Storing \`${id}\` (${label})`,
    standing: differences.length === 0 ? "same" : "different",
    summary: places.some((it) => it.length === 0)
      ? "Only one of the designs uses this data."
      : differences.map((it) => DIFFERENCES[it]).join(" "),
    accounts: mapPair(places, (all) => ({
      lines: all.length === 0 ? ["None of the compared steps uses this data."] : all.map(placeText),
    })),
  };
}

function placeText({ box, kind, bytes, otherData, size, partitionKey, tables }: DataPlace): string {
  if (kind === "memory") return `${box} keeps it in its own memory.`;
  const { name } = KINDS[kind];
  const store = box.toLowerCase() === name.toLowerCase() ? box : `${box} (${name})`;
  return [
    bytes === undefined || bytes === 0
      ? `${store} holds it.`
      : `${store} holds ${formatQuantity(bytes, "bytes")} of it.`,
    otherData.length > 0 && `It also holds ${codeList(otherData)}.`,
    size && sizeText(size),
    partitionKey !== undefined && `The partition key is \`${partitionKey}\`.`,
    ...tables.map(({ name: table, keys }) =>
      keys.length === 0
        ? `The table \`${table}\` has no key.`
        : `The table \`${table}\` has ${codeList(keys)}.`,
    ),
  ]
    .filter(Boolean)
    .join(" ");
}

function codeList(names: readonly string[]): string {
  return new Intl.ListFormat("en").format(names.map((it) => `\`${it}\``));
}

function sizeText({ shards, copies }: NonNullable<DataPlace["size"]>): string {
  const replicas = copies === 1 ? "1 replica" : `${copies} replicas`;
  return shards === 1
    ? `It has 1 shard with ${replicas}.`
    : `It has ${shards.toLocaleString("en")} shards with ${replicas} each.`;
}
