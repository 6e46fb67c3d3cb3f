import {
  type DiscussionQuestion,
  discussionOf,
  selfRatedScore,
} from "../../rounds/design/report/discussion.ts";
import { exchangesOf, hasAnswer, repliesIn } from "../../rounds/design/report/exchanges.ts";
import { type Prediction, predictionsOf } from "../../rounds/design/report/predictions.ts";
import type { Session } from "../../rounds/design/session.ts";

/** What a round's conversation showed, apart from its design. */
export interface RoundAnswers {
  readonly discussion: readonly DiscussionQuestion[];
  readonly predictions: readonly Prediction[];
  /** The IDs of the discussion questions that the candidate surely could not answer. */
  readonly givenUp: ReadonlySet<string>;
  /** The questions for an estimate that the candidate gave up on. */
  readonly skippedEstimates: readonly string[];
}

export function roundAnswers(session: Pick<Session, "events">): RoundAnswers {
  const { exchanges } = exchangesOf(session);
  const discussion = discussionOf(session);
  // Silence shows nothing if the candidate may have answered aloud, or if the round ended first.
  const typesAnswers = discussion.some(({ replies }) => replies.length > 0);
  const givenUp = discussion.filter(
    ({ id, isAnswered, replies }) =>
      !isAnswered && (replies.length > 0 || (typesAnswers && id !== exchanges.at(-1)?.id)),
  );
  const skipped = exchanges.filter(
    ({ probe, events }) =>
      probe?.topic === "estimate" &&
      repliesIn(events).length > 0 &&
      !hasAnswer(events) &&
      !events.some((it) => it.kind === "closed" && it.outcome === "fixed"),
  );
  return {
    discussion,
    predictions: predictionsOf(session),
    givenUp: new Set(givenUp.map(({ id }) => id)),
    skippedEstimates: skipped.map(({ ask }) => ask),
  };
}

/** Unanswered, or self-rated with at most half of its points. */
export function isMissed(question: DiscussionQuestion): boolean {
  return !question.isAnswered || (selfRatedScore(question) ?? 1) <= 0.5;
}
