import { memoized } from "../text/memoized.ts";
import type { Column, Entity } from "../definition/system.ts";
import { splitWords } from "../prose/words.ts";
import { assignBest } from "../scoring/assign-best.ts";
import type { WrittenColumn, WrittenEntity } from "./written-entity.ts";

/** Suffixes that do not change what a table holds: `video_metadata`. */
const FILLER_WORD =
  /^(?:metadata|meta|info|data|detail|record|store|cache|graph|entry|item|list|map|index)$/;

/** Each entity's table, if it has one. Names decide, and columns break ties. */
export function matchEntities(
  entities: readonly Entity[],
  written: readonly WrittenEntity[],
): (WrittenEntity | undefined)[] {
  const byName = entities.map((entity) => written.map((table) => nameFit(entity, table)));
  const best = written.map((_, at) => Math.max(...byName.map((row) => Math.floor(row[at] ?? 0))));
  const weights = entities.map((entity, index) =>
    written.map((table, at) => {
      const fit = byName[index]?.[at] ?? 0;
      if (fit === 0 || fit < (best[at] ?? 0)) return 0;
      const wanted = entity.columns.filter(({ required }) => required);
      const found = wanted.filter((column) => findColumn(entity, table, column) !== undefined);
      return fit + found.length / Math.max(1, wanted.length) + (entity.required ? 1 : 0);
    }),
  );
  return assignBest(weights).map((at) => written[at ?? -1]);
}

/**
 * 2 or more for an exact name, 1 for a name that ends in one: `user_timeline`, `messages_by_chat`.
 */
export function nameFit({ id, synonyms }: Entity, { name }: { readonly name: string }): number {
  if (normalizeName(name) === normalizeName(id)) return 2.2;
  const names = [id, ...synonyms].map(normalizeName);
  if (names.includes(normalizeName(name))) return 2;
  const words = wordsOf(name);
  const head = words.slice(0, words.includes("by") ? words.indexOf("by") : undefined);
  const bare = FILLER_WORD.test(head.at(-1) ?? "") ? head.slice(0, -1) : head;
  const endsInName = [head, bare].some((all) =>
    all.some((_, from) => names.includes(all.slice(from).join(""))),
  );
  return endsInName ? 1 : 0;
}

/** Finds a column by its name or a synonym, allowing one extra word at either end: `tweet_text`. */
export function findColumn(
  entity: Entity,
  table: WrittenEntity,
  column: Column,
): WrittenColumn | undefined {
  const names = namesOf(column);
  const isOtherColumn = (name: string): boolean =>
    entity.columns.some((it) => it !== column && namesOf(it).includes(name));
  const isOwnId = (name: string): boolean =>
    names.includes("id") &&
    [table.name, ...entity.synonyms].some((it) => name === `${normalizeName(it)}id`);
  const isVariant = (words: readonly string[]): boolean =>
    [words.slice(1), words.slice(0, -1)].some(
      (part) => part.join("") !== "id" && names.includes(part.join("")),
    );
  return (
    table.columns.find(({ name }) => normalizeName(name) === names[0]) ??
    table.columns.find(
      ({ name }) => names.includes(normalizeName(name)) || isOwnId(normalizeName(name)),
    ) ??
    table.columns.find(
      ({ name }) => isVariant(wordsOf(name)) && !isOtherColumn(normalizeName(name)),
    )
  );
}

function namesOf({ name, synonyms }: Column): string[] {
  return [name, ...synonyms].map(normalizeName);
}

/** `user_ids`, `UserIDs` and "user id" are the same name. */
export const normalizeName: (name: string) => string = memoized((name) => wordsOf(name).join(""));

const wordsOf: (text: string) => readonly string[] = memoized((name) => {
  return splitWords(name.replaceAll("_", " ").replace(/(ID|URL)s\b/g, "$1")).map(({ one }) =>
    one === "ids" ? "id" : one,
  );
});
