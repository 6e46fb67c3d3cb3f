import type { ReactNode } from "react";
import { BUDGET_POINTS, PROPERTY_POINTS } from "../../../graders/katas/index.ts";
import type { GradeReport } from "../../../graders/model/index.ts";
import { brokenRules } from "../grade/broken-rules.ts";
import { unmeasuredNote } from "../grade/budget-notes.ts";
import { isUnwritten } from "../grade/failure-facts.ts";
import { formatPoints } from "../grade/grade-facts.ts";
import { levelsText } from "../grade/level-text.ts";
import { coverageNote, pointsAtStake } from "../grade/partial-run.ts";
import { rankFailures } from "../grade/rank-failures.ts";
import { detailOf, headline, isAccepted, toneOf } from "../grade/standing.ts";
import { stopAdvice } from "../grade/stop-advice.ts";
import { UNWRITTEN_LEVELS_NOTE } from "../grade/unwritten-levels.ts";
import { RuleText } from "./rule-text.tsx";
import { VerdictCard } from "./verdict-card.tsx";

export function GradeSummary({ report }: { readonly report: GradeReport }): ReactNode {
  const { score, isSystem } = report;
  const hasNoBudgets = report.budgets.length === 0 && score.budgets > 0;
  const atStake = pointsAtStake(report);
  return (
    <VerdictCard
      tone={toneOf(report)}
      score={
        atStake === undefined ? undefined : { points: formatPoints(score.points), of: atStake }
      }
      headline={headline(report)}
    >
      <p>
        {levelsText(report)} {!isAccepted(report) && detailOf(report)}{" "}
        {!isAccepted(report) && stopAdvice(report)}{" "}
        {report.unwrittenLevels ? UNWRITTEN_LEVELS_NOTE : unmeasuredNote(report)}{" "}
        {coverageNote(report)}
      </p>
      <BrokenRule report={report} />
      {atStake === score.of && (
        <p className="soft">
          Properties: {formatPoints(score.properties)} of {PROPERTY_POINTS}.{" "}
          {isSystem || hasNoBudgets ? "Bonus for passing everything" : "Speed and memory"}:{" "}
          {formatPoints(score.budgets)} of {BUDGET_POINTS}.
        </p>
      )}
    </VerdictCard>
  );
}

/** The rule to fix first, if the failures point to a single one. */
function BrokenRule({ report }: { readonly report: GradeReport }): ReactNode {
  const first = rankFailures(report.properties).find((it) => !it.polish && !isUnwritten(it));
  if (report.reason !== "rejected" || first === undefined || first.isAct) return undefined;
  const [rule, ...others] = brokenRules(first, report.properties);
  return rule && others.length === 0 && <RuleText {...rule} />;
}
