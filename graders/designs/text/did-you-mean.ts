import { suggest } from "../../model/suggest.ts";

/** A sentence to append to a message about an unknown name, or "" if no known name is close. */
export function didYouMean(name: string, known: Iterable<string>): string {
  const nearest = suggest(name, known);
  return nearest === undefined ? "" : ` Did you mean "${nearest}"?`;
}
