import type { Column, Entity } from "../../task/system.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { isSameName } from "../../text/names.ts";

/**
 * Whether a column's name says that it holds something else than what is asked for.
 * @param wanted the names of the task's own columns that may hold it
 */
export function hasOtherRole(
  name: string,
  entities: readonly Entity[],
  wanted: readonly string[],
): boolean {
  const named = entities.flatMap(({ columns }) => columns).filter((it) => isCalled(it, name));
  if (wanted.some((it) => isSameName(it, name) || named.some((ours) => ours.name === it)))
    return false;
  return named.length > 0 || purposeOf(name) === "user" || purposeOf(name) === "key";
}

function isCalled({ name, synonyms }: Column, written: string): boolean {
  return [name, ...synonyms].some((it) => isSameName(it, written));
}
