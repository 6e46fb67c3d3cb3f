import type { ClarifyingQuestion } from "./clarifying-questions.ts";
import { searchQuestions } from "./search-questions.ts";

/** A match is certain if it covers this much of the words, and this much more than the next. */
const CERTAIN = { fit: 0.9, lead: 0.15 };

/** The question whose text or label this is, whatever its case and its closing mark. */
function questionNamed(
  questions: readonly ClarifyingQuestion[],
  name: string,
): ClarifyingQuestion | undefined {
  const bare = (text: string): string => text.toLowerCase().replace(/[?.]$/, "");
  return questions.find(({ ask, label = ask }) => [ask, label].map(bare).includes(bare(name)));
}

/** The question that words certainly mean, or else those that they may mean. */
export function lookUp(
  questions: readonly ClarifyingQuestion[],
  words: string,
): { readonly meant?: ClarifyingQuestion; readonly candidates: readonly ClarifyingQuestion[] } {
  const matches = searchQuestions(questions, `${words} `);
  const [best, next] = matches;
  const isCertain =
    best !== undefined && best.fit >= CERTAIN.fit && best.fit - (next?.fit ?? 0) >= CERTAIN.lead;
  const meant = questionNamed(questions, words) ?? (isCertain ? best.question : undefined);
  return meant === undefined
    ? { candidates: matches.map(({ question }) => question) }
    : { meant, candidates: [] };
}
