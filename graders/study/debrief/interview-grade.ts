import { PASS_MARK_PERCENT } from "../../designs/judge/points/pass-mark.ts";
import type { ReportPart } from "../../rounds/design/report/report-part.ts";
import { scoreParts } from "../../rounds/design/report/round-report.ts";
import type { Session } from "../../rounds/design/session.ts";
import { pointsOf, type RoundScore } from "../../rounds/design/report/score-round.ts";
import { hardPartsResult } from "../../rounds/design/report/hard-parts-result.ts";
import { challengesOf } from "../../designs/problem/default-challenges.ts";
import { type ChallengeResult, type Results, resultsOf } from "./challenge-results.ts";
import { type Practice, practiceFor } from "./choose-practice.ts";
import { type ComputedLine, computedLines } from "./computed-lines.ts";
import { type DrawingLevel, drawingLevel } from "./drawing-level.ts";
import { type LevelVerdict, levelVerdict } from "./level-verdict.ts";
import { notJudged } from "./not-judged.ts";
import type { Resources } from "./read-resources.ts";
import { reviewRound } from "./review-round.ts";
import { designSummary, type Summary } from "./summaries.ts";
import { challengeItem, type WorkItem } from "./work-items.ts";
import { assistantNoun } from "../../rounds/design/assisted/assistant-noun.ts";

/** What an interview's report says about the design. It is stored when the interview ends, and never computed again. */
export interface InterviewGrade extends Partial<Results> {
  readonly drawing: DrawingLevel;
  /** The reasons for the headline. */
  readonly reasons: readonly string[];
  /** How well the candidate knew their design: the parts that they named as the hardest, and the flaws that they fixed unprompted. */
  readonly ownFindings: readonly string[];
  readonly workOn: readonly WorkItem[];
  /** Undefined without a computed design. Of an interview from kata 0.8.0 or earlier, only the level is known. */
  readonly verdict?: Pick<LevelVerdict, "level"> & Partial<LevelVerdict>;
  readonly design: Summary;
  readonly computed: readonly ComputedLine[];
  readonly notJudged: readonly string[];
  /** Recommended practice for the candidate's gaps. */
  readonly practice: readonly Practice[];
  /** The remaining sections, shown collapsed. */
  readonly details: readonly ReportPart[];
}

/** A grade that has only a headline and a score. */
export function plainGrade(headline: string, design: Summary): InterviewGrade {
  const lists = {
    reasons: [],
    ownFindings: [],
    workOn: [],
    computed: [],
    notJudged: [],
    practice: [],
    details: [],
  };
  return { drawing: { headline }, design, ...lists };
}

/**
 * Grades an interview's design. Pure.
 * @param score undefined if the worksheet cannot be read
 */
export function gradeInterview(
  session: Session,
  score: RoundScore | undefined,
  resources: Resources = { stages: [] },
): InterviewGrade {
  if (score === undefined)
    return plainGrade(
      "The worksheet could not be read, so nothing was graded.",
      designSummary("There is no score."),
    );
  const { points, first, best } = score;
  const design = (text: string): Summary =>
    designSummary(text, points, first?.diagram.isDrawn === true ? pointsOf(first) : undefined);
  const common = {
    computed: computedLines(reviewRound(session, score)),
    notJudged: notJudged(session, score),
    details: scoreParts(score),
  };
  const { system, setup } = session;
  const { fixedBasics, ...results } = resultsOf(session, score);
  const verdict = levelVerdict(setup.level, points, first && pointsOf(first), results);
  const all = [...results.basics, ...results.challenges, ...fixedBasics];
  const unsolved = all.filter(isUnsolved);
  const isCutShort =
    !best.reached &&
    unsolved.length === 0 &&
    all.some(
      ({ state }) => state === "never-asked" || (state === "not-tested" && session.isReactive),
    );
  const drawing = drawingLevel(setup.level, score, results, isCutShort);

  const gaps = new Set([...unsolved, ...all.filter(({ wasRaised }) => wasRaised)]);
  const guides = challengesOf(system.design);
  const practice: Practice[] = [];
  const workOn: WorkItem[] = [];
  for (const gap of gaps) {
    const guide = guides.find(({ id }) => id === gap.id);
    const exercise = practiceFor(gap, guide, system.slug, resources);
    practice.push(exercise);
    workOn.push(challengeItem(gap, exercise));
  }
  // Don't claim that the fix was unprompted if a computed load may have shown the failure first.
  const unaided = session.snapshots.has("first") ? "" : " before kata named the flaw";
  // List flaws that the candidate fixed unprompted: they explain the first design's score, but need no practice.
  const ownFixes = all
    .filter(
      ({ flaw, wasRaised }) => wasRaised === false && workOn.every(({ text }) => text !== flaw),
    )
    .map(({ title, flaw }) => `A change of your own fixed “${title}”${unaided}. ${flaw}`);
  // A first design can also miss a pass through an unanswered question alone.
  for (const { title, state, flaw } of all)
    if (state === "fixed" && flaw === undefined)
      ownFixes.push(`Your first design had left a question open in “${title}”.`);
  const flawed = all.flatMap(({ id, flaw }) => (flaw === undefined ? [] : id));
  const hardParts = hardPartsResult(session, flawed);
  return {
    drawing,
    reasons: [drawing.reason],
    ownFindings: hardParts === undefined ? ownFixes : [hardParts.text, ...ownFixes],
    workOn,
    verdict,
    ...results,
    design: design(designText(session, score, verdict)),
    practice,
    ...common,
    details: [...(hardParts?.details ?? []), ...common.details],
  };
}

/** Whether the candidate failed it or needed help. One that was never asked counts if the design has the flaw. */
function isUnsolved({ state, flaw }: ChallengeResult): boolean {
  return state === "never-asked" ? flaw !== undefined : state === "failed" || state === "with-help";
}

function designText(session: Session, score: RoundScore, verdict: LevelVerdict): string {
  const { points, first, final, best } = score;
  const firstPoints = first === undefined ? points : pointsOf(first);
  const promotion = verdict.countsForPromotion
    ? "This interview counts toward the next seniority."
    : "Only a first design that passes counts toward the next seniority.";
  const sentences = [
    best !== final && "This is your score before the twist, which never costs points.",
    best === final && firstPoints !== points && "This is your final design.",
    firstPoints !== points && `Your first design got ${firstPoints}.`,
    !best.reached && `A design that does not pass stays below ${PASS_MARK_PERCENT}.`,
    verdict.isMet && session.setup.level !== "staff" && promotion,
    session.drawings.length > 0 && `Your ${assistantNoun(session)} drew the worksheet.`,
  ];
  return sentences.filter((it) => it !== false).join(" ") || "Your design passes.";
}
