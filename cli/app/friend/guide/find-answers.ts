import type { InterviewGuide } from "../../../../graders/rounds/index.ts";
import { termsIn } from "../../../ui/guide/plain-terms.ts";

export interface Entry {
  readonly group: "Figures" | "Questions" | "Scope" | "Words";
  readonly title: string;
  readonly text: string;
  readonly keywords?: readonly string[];
}

const FILLERS = new Set(
  "a an and are be can do does for have how i in is it many much must of on should the there to we what which".split(
    " ",
  ),
);
/** Enough of a word to match its other forms, as in "expires" and "expiration". */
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

/** The entries that share a word with a typed word or question, best first. A word in a title counts double. */
export function findAnswers(entries: readonly Entry[], typed: string): Entry[] {
  const words = wordsOf(typed);
  const telling = words.filter((word) => !FILLERS.has(word));
  const stems = (telling.length > 0 ? telling : words).map((word) =>
    word.replace(/(?<=...)s$/, "").slice(0, STEM_LETTERS),
  );
  const hits = (text: string): number =>
    stems.filter((stem) => wordsOf(text).some((word) => word.startsWith(stem))).length;
  return entries
    .map((entry) => {
      const { title, text, keywords = [] } = entry;
      const score = hits(title) + hits([title, text, ...keywords].join(" "));
      return { entry, score };
    })
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score)
    .map(({ entry }) => entry);
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
}
