import { sum } from "../../designs/quantity/score.ts";
import { plural } from "../../model/plural.ts";
import type { DiscussionQuestion } from "../../rounds/design/report/discussion.ts";
import type { Session } from "../../rounds/design/session.ts";

const MINUTE_MS = 60_000;

/** A summary of one aspect of the interview, such as the design or the conversation: a score and an explanation. */
export interface Summary {
  readonly title: string;
  /** Undefined if there is nothing to count. */
  readonly figure?: { readonly count: number; readonly of: number; readonly unit: string };
  /** The first design's score, out of the same total. */
  readonly firstCount?: number | undefined;
  readonly text: string;
}

/** The headline's last sentence, on who judged the conversation. Replaced once an assistant or a friend rates it. */
export function judgeOfTalk(discussion: readonly DiscussionQuestion[]): string {
  return `${tallyOf(discussion).answers > 0 ? "Only you have" : "Nobody has"} judged what you said.`;
}

/** @param points undefined if there is no score */
export function designSummary(text: string, points?: number, firstPoints?: number): Summary {
  const title = "The drawn design";
  if (points === undefined) return { title, text };
  return {
    title,
    figure: { count: points, of: 100, unit: "points" },
    firstCount: firstPoints,
    text,
  };
}

export function conversationSummary(
  session: Session,
  discussion: readonly DiscussionQuestion[],
): Summary {
  const { hints, at, setup } = session;
  const title = "The conversation";
  if (setup.role === "friend")
    return {
      title,
      text: `It took ${Math.round(at / MINUTE_MS)} of ${setup.minutes} minutes. Your friend led it, and kata did not hear it.`,
    };
  const time = `It took ${Math.round(at / MINUTE_MS)} of ${setup.minutes} minutes, with ${hints} ${plural(hints, "hint")}.`;
  if (discussion.length === 0) {
    const why =
      setup.role === "solo"
        ? "kata asked no discussion question."
        : "A person led it, and kata did not hear it.";
    return { title, text: `${time} ${why}` };
  }
  const { answers, made, of } = tallyOf(discussion);
  const rating =
    answers === 0
      ? "You have not rated your answers yet."
      : `Self-rated: ${made} of ${of} key points, in ${answers} of ${discussion.length} ${plural(discussion.length, "question")}.`;
  const text = `${time} ${rating}`;
  if (setup.role !== "solo") return { title, text };
  const count = discussion.filter(({ isAnswered }) => isAnswered).length;
  const wasRated = session.events.some(({ kind }) => kind === "opinion");
  const unit = `discussion ${plural(discussion.length, "question")} got a reply`;
  return {
    title,
    figure: { count, of: discussion.length, unit },
    text: wasRated ? text : `kata does not judge what you said. ${text}`,
  };
}

function tallyOf(discussion: readonly DiscussionQuestion[]): {
  answers: number;
  made: number;
  of: number;
} {
  const rated = discussion.filter(({ made }) => made !== undefined);
  return {
    answers: rated.length,
    made: sum(rated.map(({ made = [] }) => made.length)),
    of: sum(rated.map(({ points }) => points.length)),
  };
}
