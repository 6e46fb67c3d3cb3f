import type { ClarifyingQuestion } from "./clarifying-questions.ts";
import { type Match, searchQuestions } from "./search-questions.ts";

type Found = Match<ClarifyingQuestion>;

/** What a look-up finds. */
interface LookUp {
  /** The question that the words clearly mean, if any. */
  readonly meant?: ClarifyingQuestion;
  /** Otherwise, those that they may mean, the best first. */
  readonly candidates: readonly ClarifyingQuestion[];
}

/** A match with these fits covers all that was asked, or most of it. */
const WHOLE_FIT = 0.9;
const MOST_FIT = 0.75;
/** A match is clear if it reaches any of these rows. The less it covers, the further it must lead the next in rank. */
const CLEAR = [
  { fit: WHOLE_FIT, titleShare: 0.6, lead: 0.01 },
  { fit: WHOLE_FIT, titleShare: 0.5, lead: 0.05 },
  { fit: MOST_FIT, titleShare: 0, lead: 0.12 },
  { fit: 0.62, titleShare: 0.5, lead: 0.08 },
  { fit: 0.62, titleShare: 0, lead: 0.25 },
  { fit: 0.45, titleShare: 0.6, lead: 0.12 },
];

const HOW_MANY = /^(?:how many|(?:what is|what's) the number of)\b/i;
const FOR_A_FIGURE =
  /^(?:how (?:many|much|long|often|big|large|old)|what (?:share|fraction|percent\w*))\b/i;
const FOR_YES_OR_NO = /^(?:do|does|can|should|must|will|is|are) (?!we know|you|there a limit)/i;
const FIGURE = /\d|\b(?:two|three|four|five|six|ten|hundred|thousand|million)\b/i;

/** Finds the question that words name exactly, or else their one clear best match. */
export function lookUp(questions: readonly ClarifyingQuestion[], words: string): LookUp {
  const named = questionNamed(questions, words);
  if (named !== undefined) return { meant: named, candidates: [] };
  const matches = searchQuestions(questions, `${words} `);
  const meant = clearBest(matches, words);
  return meant === undefined
    ? { candidates: matches.map(({ question }) => question) }
    : { meant, candidates: [] };
}

/** The question whose text or label this is, whatever its case and its closing mark. */
function questionNamed(
  questions: readonly ClarifyingQuestion[],
  name: string,
): ClarifyingQuestion | undefined {
  const bare = (text: string): string => text.toLowerCase().replace(/[?.]$/, "");
  return questions.find(({ ask, label = ask }) => [ask, label].map(bare).includes(bare(name)));
}

function clearBest(matches: readonly Found[], words: string): ClarifyingQuestion | undefined {
  const [best, next] = matches.filter((match) => hasKindOfAnswer(match, words));
  if (best === undefined) return undefined;
  const { question, fit, titleShare, rank } = best;
  const lead = rank - (next?.rank ?? 0);
  const isClear = CLEAR.some(
    (it) => fit >= it.fit && titleShare >= it.titleShare && lead >= it.lead,
  );
  if (!isClear) return undefined;
  // A figure's answer has its label, but a bare "No." must say what it denies.
  const isPlain = fit >= WHOLE_FIT || question.label !== undefined;
  return isPlain
    ? question
    : { ...question, answer: `If you mean “${question.ask}” ${question.answer}` };
}

/** Whether the match's answer is of the kind that the words ask for: a number of things, another figure, or yes or no. */
function hasKindOfAnswer({ question, fit, isCount }: Found, words: string): boolean {
  const { label, figures, answer } = question;
  if (label === undefined) {
    if (HOW_MANY.test(words) && fit < MOST_FIT) return false;
    return !FOR_A_FIGURE.test(words) || FIGURE.test(answer);
  }
  // An estimate's answer is a refusal, which must not hide a figure that fits as well.
  if (figures === undefined && fit < WHOLE_FIT) return false;
  return HOW_MANY.test(words) ? isCount : !FOR_YES_OR_NO.test(words);
}
