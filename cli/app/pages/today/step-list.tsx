import type { ReactNode } from "react";
import { Link } from "wouter";
import type { PlanStep } from "../../../../graders/study/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { counted } from "../../../ui/progress/plan-phrases.ts";
import { shortDate } from "../../../ui/progress/short-date.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { Icon } from "../../controls/icon.tsx";
import { useAction } from "../../data/use-workspace.ts";
import { stepAddress } from "./step-address.ts";
import { STEP_LOOKS } from "./step-looks.ts";
import { TerminalCommand } from "./terminal-command.tsx";

const MAX_OPEN_EXTRAS = 5;

/** @param day the number of the day under which they are shown */
export function StepList({
  steps,
  day,
}: {
  readonly steps: readonly PlanStep[];
  readonly day: number;
}): ReactNode {
  const extras = steps.filter(({ extra, isSkipped }) => extra && !isSkipped);
  const rows = (some: readonly PlanStep[]): ReactNode =>
    some.map((it) => <StepRow key={it.key} step={it} day={day} />);
  return (
    <div className="plan-steps">
      <ul>{rows(steps.filter((it) => !extras.includes(it)))}</ul>
      {extras.length > 0 && (
        <details open={extras.length <= MAX_OPEN_EXTRAS}>
          <summary>{counted(extras.length, "optional step")}, if you have time</summary>
          <ul>{rows(extras)}</ul>
        </details>
      )}
    </div>
  );
}

function StepRow({ step, day }: { readonly step: PlanStep; readonly day: number }): ReactNode {
  const { key, kind, title, state, minutes, command, date, isSkipped } = step;
  const address = stepAddress(step);
  const restore = useAction(({ plan }) => plan.skip({ key, isSkipped: false }));
  return (
    <li data-tone={state === "done" ? "good" : undefined}>
      <Icon name={state === "done" ? "check" : STEP_LOOKS[kind].icon} />
      <div>
        {address === undefined ? (
          <>
            {title}
            <TerminalCommand command={command} />
          </>
        ) : (
          <Link href={address}>
            {kind === "kata" && "Code: "}
            {title}
          </Link>
        )}
        <ErrorNotice error={restore.error} />
      </div>
      {state === "done" && <span className="pill">Done</span>}
      {state === "moved" && (
        <span className="pill" data-tone="warn">
          {step.day === day ? `Moved to ${shortDate(date)}` : `From day ${step.day}`}
        </span>
      )}
      {step.isLeftOut && <span className="pill">Left out</span>}
      {step.typeScriptOnly && <span className="pill">TypeScript only</span>}
      {isSkipped && (
        <>
          <span className="pill">Skipped</span>
          <Button variant="link" onClick={() => restore.mutate()}>
            Put back
          </Button>
        </>
      )}
      <small className="soft">{minutes} min</small>
    </li>
  );
}
