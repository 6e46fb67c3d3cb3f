import type { AsPlainObject } from "minisearch";
import { indexNames } from "./index-names.ts";
import { indexPassages } from "./index-passages.ts";
import type { Match, Passage } from "./passage.ts";
import { readingsOf } from "./terms.ts";

/** Offered when no design problem is near a query. */
const OFTEN_ASKED = new Set(["url-shortener", "whatsapp", "twitter"]);

/** Returns a search by known names and by words, best first. A page is listed once. */
export function indexLibrary(
  passages: readonly Passage[],
  saved?: AsPlainObject,
): (query: string) => Match[] {
  const byWords = indexPassages(passages, saved);
  const byName = indexNames(passages);
  const oftenAsked = passages
    .filter(({ kind, name = "" }) => kind === "design" && OFTEN_ASKED.has(name))
    .map((passage): Match => ({
      passage,
      terms: [],
      relevance: 1,
      fit: "none",
      note: "No match, but often asked",
    }));

  const search = (query: string): Match[] => {
    const matches = byWords(query);
    const exact = matches.filter(({ fit }) => fit === "words");
    const named = byName.whole(query);
    if (named.length > 0) return [...named, ...exact];
    // If a lesson has all the words, skips product names within the query: "signal" or "box" is then an ordinary
    // word.
    if (exact.some(({ passage }) => passage.kind === "lesson")) return exact;
    if (exact.length > 0) return [...exact, ...byName.within(query)];
    const corrected = matches.filter(({ fit }) => fit === "spelling");
    const misspelled = byName.misspelled(query);
    if (corrected.length > 0) return [...misspelled, ...corrected];
    if (misspelled.length > 0) return misspelled;
    const isDesign = ({ passage }: Match): boolean => passage.kind === "design";
    const nearest = [...byName.within(query), ...matches.filter(isDesign), ...matches];
    return nearest.some(isDesign) || readingsOf(query).length === 0
      ? nearest
      : [...nearest, ...oftenAsked];
  };
  return (query) => {
    const seen = new Set<Passage>();
    return search(query).filter(({ passage }) => !seen.has(passage) && seen.add(passage));
  };
}
