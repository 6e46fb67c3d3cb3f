import type { ReactNode } from "react";
import { Link } from "wouter";
import type { NextStep } from "../../../../graders/study/index.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { Icon } from "../../controls/icon.tsx";
import { useAction } from "../../data/use-workspace.ts";
import { stepAddress } from "./step-address.ts";
import { STEP_LOOKS } from "./step-looks.ts";
import { TerminalCommand } from "./terminal-command.tsx";

export function NextStepCard({ step }: { readonly step: NextStep }): ReactNode {
  const { key, title, why, goal, minutes, command } = step;
  const { icon, action } = STEP_LOOKS[step.kind];
  const address = stepAddress(step);
  const skip = useAction(({ plan }, it: string) => plan.skip({ key: it, isSkipped: true }));
  return (
    <section className="next-step-card" aria-label="Next step">
      <Icon name={icon} />
      <div aria-live="polite">
        <small>
          <strong>Next step</strong> · {why}
          {minutes !== undefined && ` · about ${minutes} min`}
        </small>
        <h2>{title}</h2>
        {goal}
        {address === undefined && <TerminalCommand command={command} />}
        <ErrorNotice error={skip.error} />
      </div>
      <footer>
        {address !== undefined && (
          <Link href={address} className="button primary">
            {action}
          </Link>
        )}
        {key !== undefined && (
          <button type="button" className="link" onClick={() => skip.mutate(key)}>
            Skip this step
          </button>
        )}
      </footer>
    </section>
  );
}
