import MiniSearch, { type AsPlainObject, type Options } from "minisearch";
import type { Fit, ResultKind } from "../../api/search.ts";
import type { Match, Passage } from "./passage.ts";
import { correctionOf, readingsOf, termsOf } from "./terms.ts";

/** Ranking weight by kind of page. Pages that teach an idea rank above pages that only use it. */
const WEIGHTS: Readonly<Record<ResultKind, number>> = {
  page: 1,
  lesson: 1,
  technology: 0.9,
  design: 0.6,
  "walk-through": 0.55,
  manual: 0.5,
  kata: 0.3,
  authoring: 0.25,
};

const FIELD_WEIGHTS = { page: 1.5, heading: 2.5, defined: 2, text: 1, unshown: 1 };

/** How many of the best matches are examined for the order of their words. */
const CANDIDATES = 300;

const OPTIONS: Options = {
  fields: Object.keys(FIELD_WEIGHTS),
  tokenize: termsOf,
  processTerm: (term) => term,
  searchOptions: { boost: FIELD_WEIGHTS, tokenize: (terms) => terms.split(" ") },
};

/** The index of the passages' words. @param saved an index of the first passages, which is extended */
export function indexWords(passages: readonly Passage[], saved?: AsPlainObject): MiniSearch {
  const index = saved === undefined ? new MiniSearch(OPTIONS) : MiniSearch.loadJS(saved, OPTIONS);
  index.addAll(passages.map((passage, id) => ({ ...passage, id })).slice(index.documentCount));
  return index;
}

/** Returns a search for the passages that have every word of a query, or else some of them, best first. */
export function indexPassages(
  passages: readonly Passage[],
  saved?: AsPlainObject,
): (query: string) => Match[] {
  const index = indexWords(passages, saved);
  const corrected = (term: string): string =>
    index.search(term).length > 0 ? term : (correctionOf(term, index) ?? term);

  return (query) => {
    const asksMeaning = /^\s*what(?: is| are|.s) /i.test(query);
    const find = (wanted: readonly string[], fit: Fit): Scored[] =>
      index
        .search(wanted.join(" "), { combineWith: fit === "some-words" ? "OR" : "AND" })
        .slice(0, CANDIDATES)
        .flatMap(({ id, score, terms }) => {
          const passage = passages[id as number];
          return passage
            ? { passage, terms, fit, score: score * weightOf(passage, wanted, asksMeaning) }
            : [];
        });
    const readings = readingsOf(query);
    let found = readings.flatMap((terms) => find(terms, "words"));
    if (found.length === 0)
      found = readings.flatMap((terms) => find(terms.map(corrected), "spelling"));
    if (found.length === 0) found = find(readings.at(-1) ?? [], "some-words");
    return ranked(found);
  };
}

type Scored = Omit<Match, "relevance"> & { readonly score: number };

function ranked(found: readonly Scored[]): Match[] {
  const best = Math.max(...found.map(({ score }) => score));
  const weighted = ({ passage, score }: Scored): number => score * WEIGHTS[passage.kind];
  return found
    .toSorted((a, b) => weighted(b) - weighted(a))
    .map(({ score, ...match }) => ({ ...match, relevance: score / best }));
}

function weightOf(passage: Passage, wanted: readonly string[], asksMeaning: boolean): number {
  const { kind, page, heading, defined, text } = passage;
  const phrase = wanted.join(" ");
  const hasPhrase = (it: string): boolean => ` ${termsOf(it).join(" ")} `.includes(` ${phrase} `);
  const isAboutIt = (heading === page || kind === "kata") && termsOf(page).join(" ") === phrase;
  const isInOrder = wanted.length > 1 && [heading, defined, text].some(hasPhrase);
  const titleTerms = termsOf(`${page} ${heading}`);
  const isOnProduct = kind === "technology" && termsOf(page).some((term) => wanted.includes(term));
  const factors = [
    isAboutIt ? 3 : 1,
    isInOrder ? 2 : 1,
    asksMeaning && kind === "lesson" && hasPhrase(defined) ? 3 : 1,
    isOnProduct ? 3 : 1,
    wanted.every((term) => titleTerms.includes(term)) ? 1.5 : 1,
  ];
  return factors.reduce((product, factor) => product * factor);
}
