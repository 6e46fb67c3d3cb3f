import type { ReactNode } from "react";
import { type Outcome, outcomeText } from "../grade/outcome-words.ts";

interface Props {
  readonly outcome: Outcome;
  readonly polish?: boolean;
}

const TONES: Readonly<Partial<Record<Outcome, string>>> = {
  held: "good",
  within: "good",
  violated: "bad",
  errored: "bad",
  "timed-out": "bad",
  "too-slow": "bad",
  over: "bad",
  inconclusive: "warn",
};

export function OutcomePill({ outcome, polish = false }: Props): ReactNode {
  const tone = TONES[outcome];
  return (
    <span className="pill" data-tone={polish && tone === "bad" ? "warn" : tone}>
      {outcomeText({ outcome, polish })}
    </span>
  );
}
