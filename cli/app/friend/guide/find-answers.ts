import MiniSearch from "minisearch";
import { isFiller, singular, wordsOf } from "../../../../graders/designs/index.ts";
import type { InterviewGuide } from "../../../../graders/rounds/index.ts";
import { termsIn } from "../../../ui/guide/plain-terms.ts";

export interface Entry {
  readonly group: "Figures" | "Questions" | "Scope" | "Words";
  readonly title: string;
  readonly text: string;
  readonly keywords?: readonly string[];
}

/** How many leading letters to compare, so that "expires" matches "expiration". */
const STEM_LETTERS = 5;

export function entriesOf({ figures, answers, scope }: InterviewGuide): Entry[] {
  return [
    ...figures.map(({ label, value }): Entry => ({ group: "Figures", title: label, text: value })),
    ...answers.map(({ ask, answer, keywords }): Entry => ({
      group: "Questions",
      title: ask,
      text: answer,
      keywords,
    })),
    ...scope.map((text): Entry => ({ group: "Scope", title: "", text })),
    ...termsIn().map(({ name, meaning }): Entry => ({
      group: "Words",
      title: name,
      text: meaning,
    })),
  ];
}

/** Returns a search for the entries that share a word with a typed word or question, best first. */
export function indexAnswers(entries: readonly Entry[]): (typed: string) => Entry[] {
  const index = new MiniSearch<Entry & { id: number }>({
    fields: ["title", "text", "keywords"],
    processTerm: (word) => singular(word.toLowerCase()).slice(0, STEM_LETTERS),
    // Favors a short title, as those of numbers are, over a long one with the same words.
    searchOptions: { prefix: true, boost: { title: 8 }, bm25: { k: 2, b: 1, d: 0.5 } },
  });
  index.addAll(entries.map((entry, id) => ({ ...entry, id })));
  return (typed) => {
    const words = wordsOf(typed.toLowerCase());
    const telling = words.filter(
      (word) => !isFiller(word, "question") && !/^(?:many|much)$/.test(word),
    );
    const query = (telling.length > 0 ? telling : words).join(" ");
    return index.search(query).flatMap(({ id }) => entries[id as number] ?? []);
  };
}
