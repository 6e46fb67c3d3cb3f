import type { ReactNode } from "react";
import { formatPoints } from "../../../ui/grade/grade-facts.ts";
import type { ListedKata } from "../../../workspace/api/katas.ts";

const LOOKS = {
  started: ["Started", "strong"],
  solved: ["Solved", "good"],
  "gave-up": ["Gave up", "warn"],
};

export function StatePill({ state, bestPoints = 0 }: ListedKata): ReactNode {
  if (state === "new") return undefined;
  const [text, tone] = LOOKS[state];
  return (
    <span className="pill" data-tone={tone}>
      {text}
      {bestPoints > 0 && ` · best ${formatPoints(bestPoints)}`}
    </span>
  );
}
