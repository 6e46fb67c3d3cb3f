import type { ReactNode } from "react";
import type { Agenda, PlanStanding } from "../../../../graders/study/index.ts";
import { Card } from "../../../ui/parts/card.tsx";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { counted, dayPhrase } from "../../../ui/progress/plan-phrases.ts";

import { CourseCards } from "./course-cards.tsx";
import { NextStepCard } from "./next-step-card.tsx";
import { PlanSettings } from "./plan-settings.tsx";
import { StepList } from "./step-list.tsx";
import { WeekTile } from "./week-tile.tsx";

export function TodayPage({
  today,
  plan,
  step,
}: Pick<Agenda, "today" | "step"> & { readonly plan: PlanStanding }): ReactNode {
  const day = plan.isCatchingUp ? undefined : plan.days[plan.day - 1];
  const steps = plan.steps.filter((it) => it.date === today);
  const postponed = plan.steps.filter((it) => it.day <= plan.day && it.date > today).length;
  const minutesLeft = steps
    .filter(({ state, extra }) => state !== "done" && !extra)
    .reduce((sum, { minutes }) => sum + minutes, 0);
  return (
    <div className="page today-page">
      <title>Today · kata</title>
      <PageHeader
        title={
          <>
            {dayPhrase(plan)}
            {day && `: ${day.title}`}
            {plan.isCatchingUp && ": Catching up"}
          </>
        }
      />
      <PlanSettings today={today} plan={plan} />
      <NextStepCard step={step} />
      <CourseCards />
      <div className="day-and-week">
        <Card as="section" aria-label="Today's steps">
          <h2>
            Today{" "}
            <small className="soft">
              {minutesLeft > 0
                ? `about ${Math.ceil(minutesLeft / 5) * 5} min left`
                : "nothing left to do"}
            </small>
          </h2>
          <StepList steps={steps} day={plan.day} />
          {postponed > 0 && (
            <p className="soft">
              To keep today manageable, {counted(postponed, "step")} moved to the next days.
            </p>
          )}
          {day && (
            <p className="soft">
              <strong>To think about:</strong> {day.practice}
            </p>
          )}
        </Card>
        <WeekTile plan={plan} />
      </div>
    </div>
  );
}
