import type { ReactNode } from "react";
import type { BudgetResult, GradeReport } from "../../../graders/model/index.ts";
import { LineChart } from "../chart/line-chart.tsx";
import { budgetAdvice } from "../grade/budget-notes.ts";
import { measurementText } from "../grade/budget-text.ts";
import { ADVISORY } from "../grade/grade-facts.ts";
import { Card } from "../parts/card.tsx";
import { RecordTable, Rows } from "../table/record-table.tsx";
import { budgetTitle } from "./check-words.ts";
import { duration, growthChart } from "./growth-chart.ts";
import { MultiplesChart } from "./multiples-chart.tsx";
import { OutcomePill } from "./outcome-pill.tsx";

/** The measured budgets, with those that are over first. */
export function BudgetResults({ report }: { readonly report: GradeReport }): ReactNode {
  const { budgets, advisory, reason } = report;
  if (budgets.length === 0) return undefined;
  const sorted = budgets.toSorted(
    (a, b) => Number(b.outcome === "over") - Number(a.outcome === "over"),
  );
  return (
    <section>
      <h2>Speed and memory</h2>
      <p className="soft">
        Each budget compares your code with our solution, the reference. {advisory && ADVISORY}{" "}
        {reason === "over-budget" && <strong>{budgetAdvice(report)}</strong>}
      </p>
      {budgets.some(({ outcome }) => outcome === "not-measured") && (
        <p>
          Check the unmeasured budgets against your code yourself, as an interviewer would. kata's
          command-line version measures them all, and the Storage page says how to take your work
          there.
        </p>
      )}
      {sorted.map((budget) => (
        <BudgetCard key={budget.id} {...budget} />
      ))}
      <MultiplesChart budgets={budgets} />
    </section>
  );
}

function BudgetCard(budget: BudgetResult): ReactNode {
  const { rule, outcome, points = [] } = budget;
  const numbers = outcome === "not-measured" ? `Rule ${rule} of the task` : measurementText(budget);
  const chart = growthChart(budget, numbers);
  return (
    <Card as="details" className="check" open={outcome === "over"}>
      <summary>
        <h3>{budgetTitle(budget)}</h3> <OutcomePill outcome={outcome} />
        <span className="soft">{numbers}</span>
      </summary>
      <p>This budget checks rule {rule} of the task.</p>
      {chart && (
        <>
          <LineChart {...chart} />
          <p className="soft">
            A flat line is constant time. The steeper it is, the worse it scales.
          </p>
          <RecordTable
            label={`Times of: ${budgetTitle(budget)}`}
            columns={["Size", "Yours", "Reference"]}
          >
            <Rows
              of={points.map(({ size, attemptMs, referenceMs }) => [
                size.toLocaleString("en"),
                duration(attemptMs),
                referenceMs === undefined ? "not timed" : duration(referenceMs),
              ])}
            />
          </RecordTable>
        </>
      )}
    </Card>
  );
}
