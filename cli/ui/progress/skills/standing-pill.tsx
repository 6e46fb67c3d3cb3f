import type { ReactNode } from "react";
import type { SkillReport } from "../../../../graders/study/index.ts";
import { type ShownStanding, shownStanding, STANDINGS } from "./skill-phrases.ts";

const TONES: Readonly<Record<ShownStanding, string | undefined>> = {
  strong: "good",
  "getting-there": "strong",
  "needs-work": "warn",
  "refresher-due": undefined,
  "not-enough": undefined,
};

export function StandingPill({ report }: { readonly report: SkillReport }): ReactNode {
  const standing = shownStanding(report);
  return (
    <span className="pill" data-tone={TONES[standing]}>
      {STANDINGS[standing]}
    </span>
  );
}
