import { exchangesOf } from "../../rounds/design/report/exchanges.ts";
import type { ChallengeResult } from "./challenge-results.ts";
import type { Review } from "./review-round.ts";

const UNEXPLAINED =
  "This result is for your drawing alone, since you did not explain it when asked.";

/** Notes a missing answer beside its challenge's result, which a second listing would seem to contradict. */
export function splitUnanswered(
  { session, discussion }: Review,
  results: readonly ChallengeResult[],
): { challenges: ChallengeResult[]; unanswered: string[] } {
  const { exchanges } = exchangesOf(session);
  const challenges = [...results];
  const unanswered: string[] = [];
  for (const { id, ask } of discussion.filter(({ isAnswered }) => !isAnswered)) {
    const { probe } = exchanges.find((it) => it.id === id) ?? {};
    const result = results.find((it) => probe?.key === `entry.${it.id}`);
    if (result === undefined) unanswered.push(ask);
    else {
      const finding = `${result.finding ?? ""} ${UNEXPLAINED}`.trim();
      challenges[results.indexOf(result)] = { ...result, finding };
    }
  }
  return { challenges, unanswered };
}
