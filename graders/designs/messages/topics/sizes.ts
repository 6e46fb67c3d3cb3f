import type { Message, Messages } from "../../text/message.ts";

/** The keys that kata can compute for each kind of data in a box. */
type KeyChoices = readonly { data: string; keys: readonly string[] }[];

const SIZING = {
  hint: "Divide this box's load by what one machine can handle, or start small and see what happens.",
  lesson: "sizing",
} as const;

const SHARD_KEY = {
  hint: "The partition key decides which shard holds a row. A good key spreads the load evenly, and every request that reads a row knows its key.",
  lesson: "shardKey",
} as const;

function offered(choices: KeyChoices): string {
  return choices
    .map(({ data, keys }) => `You can partition \`${data}\` by ${keys.join(" or ")}.`)
    .join(" ");
}

export const SIZES = {
  "machines-missing": (p: { box: string }): Message => ({
    what: `Of your services and workers, ${p.box} has the most to do. How many machines does it need?`,
    ...SIZING,
  }),
  "copies-missing": (p: { box: string }): Message => ({
    what: `How many replicas of each shard does ${p.box} keep?`,
    ...SIZING,
  }),
  "shards-missing": (p: { box: string; hasCopies: boolean }): Message => ({
    what: p.hasCopies
      ? `How many shards does ${p.box} have?`
      : `How many shards does ${p.box} have, and how many replicas of each?`,
    ...SIZING,
  }),
  "shard-key-missing": (p: { box: string; choices: KeyChoices }): Message => ({
    what: `What is the partition key of ${p.box}? ${offered(p.choices)}`,
    ...SHARD_KEY,
  }),
  "shard-key-unknown": (p: { box: string; key: string; choices: KeyChoices }): Message => ({
    what: `kata does not know the partition key "${p.key}" of ${p.box}. ${offered(p.choices)}`,
    ...SHARD_KEY,
  }),
} satisfies Messages;
