import type { BoundModel } from "../../design/bound-model.ts";
import type { Choice } from "../../design/choice.ts";
import type { WrittenColumn, WrittenEntity, WrittenKey } from "../../design/written-entity.ts";
import { ANSWER_LINES, type KeyClaim } from "../../sheet/tables/answer-lines.ts";
import { columnNamed } from "../../sheet/tables/match-columns.ts";
import { adding } from "../../sheet/tables/table-text.ts";

export interface Keyed {
  readonly table: string;
  readonly key: readonly string[];
}

export interface TableColumn {
  readonly table: string;
  readonly column: string;
}

const CLAIMS: Readonly<Record<KeyClaim, string>> = {
  rowID: "a value that no other row has",
  stableID: "an ID that is the same in every attempt",
};

/** The keys that refuse a second row. A partition key does so only if the table has no other primary key. */
export function uniqueKeys({ keys }: WrittenEntity): WrittenKey[] {
  const hasPrimary = keys.some(({ kind }) => kind === "primary");
  return keys.filter(({ kind }) => (kind === "partition" ? !hasPrimary : kind !== "index"));
}

export function columnsOf(table: WrittenEntity, key: WrittenKey): WrittenColumn[] {
  return key.columns.flatMap((name) => columnNamed(table, name) ?? []);
}

/** What the candidate has answered about a table's key, or undefined if that is open. */
export function answerTo(
  { holdings }: BoundModel,
  table: WrittenEntity,
  claim: KeyClaim,
): boolean | undefined {
  const answer = holdings.findLast((it) => it.table === table.name && it.holds === claim);
  return answer && !answer.isDenied;
}

/** The two answers to a question about a key's column. */
export function claimChoices(
  model: BoundModel,
  table: WrittenEntity,
  column: string,
  claim: KeyClaim,
  answers: { readonly holds: string; readonly fails: string },
): Choice[] {
  const role = `${CLAIMS[claim]} (${claim})`;
  return [
    adding(model, table, ANSWER_LINES.noColumn(table.name, role), answers.fails),
    adding(model, table, ANSWER_LINES.column(table.name, column, role), answers.holds),
  ];
}
