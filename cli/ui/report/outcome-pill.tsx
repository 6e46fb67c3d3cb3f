import type { ReactNode } from "react";
import type { BudgetResult, PropertyResult } from "../../../graders/model/index.ts";

interface Props {
  readonly outcome: (PropertyResult | BudgetResult)["outcome"];
  readonly polish?: boolean;
}

const LOOKS: Readonly<Record<Props["outcome"], readonly [text: string, tone?: string]>> = {
  held: ["passed", "good"],
  within: ["within the limit", "good"],
  violated: ["failed", "bad"],
  errored: ["threw an error", "bad"],
  "timed-out": ["did not finish", "bad"],
  "too-slow": ["too slow", "bad"],
  over: ["over the limit", "bad"],
  inconclusive: ["no verdict", "warn"],
  "not-run": ["not run"],
  "not-measured": ["not measured here"],
};

export function OutcomePill({ outcome, polish = false }: Props): ReactNode {
  const look = LOOKS[outcome];
  const [text, tone] = polish && look[1] === "bad" ? ["to polish", "warn"] : look;
  return (
    <span className="pill" data-tone={tone}>
      {text}
    </span>
  );
}
