import type { Blueprint } from "../../calculate/blueprint.ts";
import { keyedData } from "../../calculate/shard-key.ts";
import type { Choice } from "../../design/choice.ts";
import type { Box } from "../../design/design.ts";
import { isSameKey } from "../../design/is-same-key.ts";
import { keyColumns } from "../../sheet/tables/key-columns.ts";
import type { Message } from "../../text/message.ts";
import { listText } from "../../text/phrases.ts";
import type { Finding } from "../check.ts";
import { defineMessage } from "../rule.ts";

export const KEY_PROPOSAL_MESSAGES = {
  "ask-partition-keys": defineMessage({
    word: (p: { boxes: readonly string[] }): Message => ({
      what: `One shard is too small for ${listText(p.boxes)}. How is the data partitioned?`,
      hint: "The first answer follows your primary keys where it can, and may not be the best. A good partition key spreads the load evenly, and every request that reads a row knows it.",
      lesson: "shardKey",
    }),
    examples: [{ boxes: ["Tweets DB", "Follows DB"] }],
  }),
};

/** The partition key of one table, in the user's names. */
interface TableKey {
  readonly box: Box;
  readonly table: string;
  readonly key: string;
}

/** One question for the partition keys of all these stores. Its first answer is a proposal, and the others change one key. */
export function proposeKeys(blueprint: Blueprint, boxes: readonly Box[]): Finding[] {
  if (boxes[0] === undefined) return [];
  const tables = boxes.flatMap((box) =>
    keyedData(blueprint, box).map((name) => possibleKeys(blueprint, box, name)),
  );
  const proposal = tables.flatMap((keys) => keys.slice(0, 1));
  const choices = [choiceOf(proposal, "kata's proposal")];
  for (const [at, keys] of tables.entries())
    for (const other of keys.slice(1)) choices.push(choiceOf(proposal.with(at, other), ""));
  const params = { boxes: boxes.map(({ name }) => name) };
  const { line, name: box } = boxes[0];
  return [
    { rule: "ask-partition-keys", params, isGate: true, isQuestion: true, line, box, choices },
  ];
}

/** The keys that kata can calculate for some data. The primary key comes first, and then the table's other columns. */
function possibleKeys(blueprint: Blueprint, box: Box, name: string): TableKey[] {
  const { entity = "", shardKeys } = blueprint.data(name);
  const { model } = blueprint.design.keys;
  const table = blueprint.hops.find((hop) => hop.to === box && hop.name === name)?.ownName ?? name;
  const primaryKey = model.placements
    .get(entity)?.[0]
    ?.table.keys.find(({ kind }) => kind !== "index" && kind !== "unique");
  const columns = keyColumns(blueprint.task, model, name);
  const ranked = Object.keys(shardKeys)
    .toSorted()
    .map((key) => {
      const column = columns.find((it) => it.key === key)?.column;
      if (column === undefined) return { key, rank: 2 };
      // A column such as `id` could be read as another key, so only its spelling of this key is used.
      const written = isSameKey(column, key) ? column : key;
      return { key: written, rank: column === primaryKey?.columns[0] ? 0 : 1 };
    });
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ key }) => ({ box, table, key }));
}

function choiceOf(keys: readonly TableKey[], meaning: string): Choice {
  const clauses = (some: readonly TableKey[]): string =>
    some.map(({ table, key }) => `${table} by ${key}`).join(", ");
  const edits = [...new Set(keys.map(({ box }) => box))].map((box) => {
    const { before = "", after = "" } = box.keyCell ?? {};
    const cell = clauses(keys.filter((it) => it.box === box));
    return { line: box.line, text: `${before} ${cell} ${after}` };
  });
  return { answer: clauses(keys), meaning, edits };
}
