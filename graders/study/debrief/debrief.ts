import { type DiscussionQuestion, discussionOf } from "../../rounds/design/report/discussion.ts";
import { type Opinion, opinionsOf } from "../../rounds/design/report/opinions.ts";
import type { ReportPart } from "../../rounds/design/report/report-part.ts";
import { roundReport } from "../../rounds/design/report/round-report.ts";
import { scoreRound } from "../../rounds/design/report/score-round.ts";
import type { Session } from "../../rounds/design/session.ts";
import { choosePractice, type Practice } from "./choose-practice.ts";
import { type ComputedLine, computedLines, findingsPart } from "./computed-lines.ts";
import { findGaps } from "./find-gaps.ts";
import { notJudged } from "./not-judged.ts";
import type { Resources } from "./read-resources.ts";
import { reviewRound } from "./review-round.ts";
import { listWithin, shorten } from "./shorten.ts";
import { conversationSummary, designSummary, headlineOf, type Summary } from "./summaries.ts";

const WORDS = { question: 18, questions: 36, opinion: 20 };

/** What an interviewer would say after a design round. All but `discussion` and `details` fit on one page. */
export interface Debrief {
  readonly headline: string;
  readonly design: Summary;
  readonly conversation: Summary;
  /** Of a person or an assistant. They change no score. */
  readonly opinions: readonly Opinion[];
  readonly computed: readonly ComputedLine[];
  readonly notJudged: readonly string[];
  /** The first few, shortened. */
  readonly unanswered: readonly string[];
  /** Always three. */
  readonly practice: readonly Practice[];
  /** The answers that the candidate can rate. */
  readonly discussion: readonly DiscussionQuestion[];
  /** All the rest, to be folded away. */
  readonly details: readonly ReportPart[];
}

/** Pure. @param sheet the last sheet, or undefined if it cannot be read */
export function debriefOf(
  session: Session,
  sheet: string | undefined,
  resources: Resources = { stages: [], hasCodingRound: false },
): Debrief {
  const score = sheet === undefined ? undefined : scoreRound(session, sheet);
  const discussion = discussionOf(session);
  const review = reviewRound(session, score, discussion);
  const unanswered = review.unanswered.map((ask) => shorten(ask, WORDS.question));
  return {
    headline: headlineOf(review),
    design: designSummary(review),
    conversation: conversationSummary(review),
    opinions: opinionsOf(session).map((it) => ({ ...it, text: shorten(it.text, WORDS.opinion) })),
    computed: computedLines(review),
    notJudged: notJudged(review),
    unanswered: listWithin(unanswered, WORDS.questions),
    practice: choosePractice(findGaps(review), session.system.slug, resources),
    discussion,
    details: [...findingsPart(review), ...roundReport(session, score)],
  };
}
