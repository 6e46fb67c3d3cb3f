import { PASS_MARK_PERCENT } from "../../designs/review/points/pass-mark.ts";
import { pointsOf, type RoundScore } from "../../rounds/design/report/score-round.ts";
import { challengeGuides } from "../../worksheets/challenge-guides.ts";
import { type Results, resultsOf } from "./challenge-results.ts";
import { type Practice, practiceFor } from "./choose-practice.ts";
import { type ComputedLine, linesBesideChallenges } from "./computed-lines.ts";
import { type LevelVerdict, levelVerdict } from "./level-verdict.ts";
import type { Resources } from "./read-resources.ts";
import type { Review } from "./review-round.ts";
import { designSummary, type Summary } from "./summaries.ts";

/** The parts of the first page that differ where the challenges decide the pass. */
interface ChallengePage extends Results {
  readonly headline: string;
  readonly verdict: LevelVerdict;
  readonly design: Summary;
  readonly computed: readonly ComputedLine[];
  readonly practice: readonly Practice[];
}

export function challengePage(
  review: Review,
  score: RoundScore,
  resources: Resources,
): ChallengePage {
  const { session } = review;
  const { system, setup } = session;
  const { points, first, final, best } = score;
  const results = resultsOf(session, score);
  const verdict = levelVerdict(setup.level, points, first && pointsOf(first), results);
  const guides = challengeGuides(system, best);
  const all = [...results.basics, ...results.challenges];
  const gaps = all.filter(({ state }) => state === "failed" || state === "with-help");
  // Where only the number of fixes missed the level, the first of them is the gap.
  const fixed =
    verdict.isMet || gaps.length > 0
      ? []
      : all.filter(({ state }) => state === "fixed").slice(0, 1);
  const isCutShort =
    !best.reached && gaps.length === 0 && all.some(({ state }) => state === "never-asked");
  const ifNotMet = isCutShort
    ? `The interview ended before your design could show ${setup.level} level.`
    : `Not yet at ${setup.level} level.`;
  const promotion = verdict.countsForPromotion
    ? "This interview counts toward the next level."
    : "Only a first design that passes counts toward the next level.";
  const sentences = [
    best.reached
      ? "Your design passes."
      : `A design that does not pass stays below ${PASS_MARK_PERCENT}.`,
    best !== final && "This is your score before the twist, which never costs points.",
    verdict.isMet && setup.level !== "staff" && promotion,
    session.drawings.length > 0 && "Your assistant drew the worksheet.",
  ];
  return {
    headline: verdict.isMet ? `Your design meets ${setup.level} level.` : ifNotMet,
    verdict,
    ...results,
    design: { ...designSummary(review), text: sentences.filter((it) => it !== false).join(" ") },
    computed: linesBesideChallenges(review),
    practice: [...gaps, ...fixed].map((gap) =>
      practiceFor(
        gap,
        guides.find(({ id }) => id === gap.id),
        system.slug,
        resources,
      ),
    ),
  };
}
