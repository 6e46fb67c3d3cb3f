import { type ReactNode, useRef, useState } from "react";
import { Link } from "wouter";
import type { PlanStanding } from "../../../../graders/study/index.ts";
import { Banner } from "../../../ui/parts/banner.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import { interviewPhrase, waivedPhrase } from "../../../ui/progress/plan-phrases.ts";
import { leftOutPhrase } from "../../../ui/progress/plan-summary.ts";
import { shortDate } from "../../../ui/progress/short-date.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction } from "../../data/use-workspace.ts";
import { PlanForm } from "./plan-form.tsx";

/** When the interview is, what that means for the plan, and a way to change the plan. */
export function PlanSettings({
  today,
  plan,
}: {
  readonly today: string;
  readonly plan: PlanStanding;
}): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const { interview } = plan;
  const close = (): void => {
    setOpen(false);
    toggle.current?.focus();
  };
  return (
    <div className="plan-settings">
      <p className="soft">
        {interviewPhrase(plan)}
        {interview && ` (${shortDate(interview.date)})`}.{" "}
        <Button
          ref={toggle}

          variant="link"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          Change your plan
        </Button>
      </p>
      {isOpen && (
        <Card>
          <p>Everything that you have done still counts.</p>
          <PlanForm today={today} plan={plan} onSaved={close} />
        </Card>
      )}
      {interview && <DateAdvice interview={interview} plan={plan} />}
      <LanguageAdvice plan={plan} />
    </div>
  );
}

function LanguageAdvice({ plan }: { readonly plan: PlanStanding }): ReactNode {
  const replan = useAction((it) => it.plan.setInterview({ when: plan.interview?.date ?? null }));
  const phrase = waivedPhrase(plan);
  if (phrase === undefined || plan.day > plan.days.length) return undefined;
  if (!plan.isFlexible)
    return (
      <p className="soft">
        {phrase} For more practice, use the Python filter in <Link href={ADDRESS.katas}>Code</Link>.
      </p>
    );
  return (
    <Banner tone="warn">
      <p>{phrase}</p>
      <Button variant="primary" onClick={() => replan.mutate()}>
        Plan Python katas instead
      </Button>
      <ErrorNotice error={replan.error} />
    </Banner>
  );
}

function DateAdvice({
  interview: { date, inDays },
  plan,
}: {
  readonly interview: NonNullable<PlanStanding["interview"]>;
  readonly plan: PlanStanding;
}): ReactNode {
  const replan = useAction((it) => it.plan.setInterview({ when: date }));
  if (inDays <= 0)
    return (
      <Banner tone="good">
        <p>
          {inDays < 0
            ? "We hope it went well. If another one is coming, change your plan."
            : "Good luck! Ask about the requirements first, and start with a simple design."}
        </p>
      </Banner>
    );
  const leftOut = leftOutPhrase(plan);
  if (leftOut === undefined) return undefined;
  const canReplan = plan.choices !== null;
  return (
    <Banner tone="warn">
      <p>
        {leftOut}{" "}
        {canReplan
          ? "Do more each day, or let kata plan the remaining days again."
          : "To make room, do more each day, or skip what you already know."}
      </p>
      {canReplan && (
        <Button variant="primary" onClick={() => replan.mutate()}>
          Fit the plan to the days left
        </Button>
      )}
      <ErrorNotice error={replan.error} />
    </Banner>
  );
}
