import MiniSearch from "minisearch";
import type { Passage } from "../../../workspace/api/lessons.ts";

const MAX_RESULTS = 30;
/** In pieces: a word is one, and so is the gap after it. */
const SNIPPET = { before: 16, length: 72 };

export interface Found extends Passage {
  readonly snippet: readonly { readonly text: string; readonly isMatch: boolean }[];
}

/** Returns a search for the passages that have every word of a query, best first. */
export function indexPassages(passages: readonly Passage[]): (query: string) => Found[] {
  const index = new MiniSearch<Passage>({
    idField: "address",
    fields: ["lesson", "heading", "text"],
    searchOptions: { boost: { heading: 3 }, combineWith: "AND", prefix: true },
  });
  index.addAll(passages);
  return (query) => {
    const exact = index.search(query);
    const results = exact.length > 0 ? exact : index.search(query, { fuzzy: 0.25 });
    return results.slice(0, MAX_RESULTS).flatMap(({ id, terms }) => {
      const passage = passages.find(({ address }) => address === id);
      return passage === undefined ? [] : { ...passage, snippet: snippetOf(passage.text, terms) };
    });
  };
}

/** The stretch of a passage where the most different terms stand close together. */
function snippetOf(passage: string, terms: readonly string[]): Found["snippet"] {
  const pieces = passage.split(/([\s\p{P}]+)/u);
  const words = pieces.map((piece) => piece.toLowerCase());
  const scores = words.map((word, at) =>
    terms.includes(word)
      ? terms.filter((term) => words.slice(at, at + SNIPPET.before).includes(term)).length
      : 0,
  );
  const from = Math.max(0, scores.indexOf(Math.max(...scores)) - SNIPPET.before);
  const to = from + SNIPPET.length;
  return [from > 0 ? "… " : "", ...pieces.slice(from, to), to < pieces.length ? "…" : ""].map(
    (text) => ({ text, isMatch: terms.includes(text.toLowerCase()) }),
  );
}
