import { type ReactNode, useRef, useState } from "react";
import type { PlanStanding } from "../../../../graders/study/index.ts";
import { counted, interviewPhrase } from "../../../ui/progress/plan-phrases.ts";
import { shortDate } from "../../../ui/progress/short-date.ts";
import { InterviewPicker } from "./interview-picker.tsx";

/** When the interview is, what that means for the plan, and a way to change it. */
export function InterviewDate({
  today,
  plan,
}: {
  readonly today: string;
  readonly plan: PlanStanding;
}): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const { interview } = plan;
  const advice = interview && adviceFor(interview);
  const close = (): void => {
    setOpen(false);
    toggle.current?.focus();
  };
  return (
    <div className="interview-date">
      <p className="soft">
        {interviewPhrase(plan)}
        {interview && ` (${shortDate(interview.date)})`}.{" "}
        <button
          ref={toggle}
          type="button"
          className="link"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {interview ? "Change the date" : "Set a date"}
        </button>
      </p>
      {isOpen && (
        <div className="tile">
          <p>
            If a shorter or longer plan fits better, it starts today. Everything that you have done
            still counts.
          </p>
          <InterviewPicker today={today} onChosen={close} />
        </div>
      )}
      {advice && (
        <p className="notice" data-tone={interview.inDays > 0 ? "warn" : "good"}>
          {advice}
        </p>
      )}
    </div>
  );
}

function adviceFor({
  inDays,
  lateSteps,
}: NonNullable<PlanStanding["interview"]>): string | undefined {
  if (inDays < 0) return "We hope it went well. If another one is coming, change the date.";
  if (inDays === 0)
    return "Good luck! Ask about the requirements first, and start with a simple design.";
  if (lateSteps === 0) return undefined;
  return `${counted(lateSteps, "step")} would come after your interview. Do more each day, or skip what you already know.`;
}
