import type { DesignReview } from "./design-review.ts";
import type { GuideStep } from "./guide-step.ts";

/** As many as a deep dive has time for. The others are spare. */
const ASKED = { choices: 2, findings: 3 } as const;

/** The script with questions about the candidate's own design. They take the time of its general questions. */
export function tailorScript(
  script: readonly GuideStep[],
  { choices, findings, fitting }: DesignReview,
): GuideStep[] {
  const steps = script.flatMap((step) => {
    if (step.isConditional !== true || fitting === undefined) return step;
    return fitting.includes(step.id) ? { ...step, isConditional: false } : [];
  });
  const lead = steps.findIndex(({ id }) => id === "lead");
  const start = lead === -1 ? steps.findIndex(({ section }) => section === "deepDive") : lead + 1;
  // A coach's system may have no deep dive.
  const at = start === -1 ? steps.findIndex(({ id }) => id === "twist") : start;
  const section = steps[lead === -1 ? at : lead]?.section;
  if (section === undefined) return steps;
  const own = [
    ...findings.map((step, index) => ({ step, turn: 2 * index, isSpare: index >= ASKED.findings })),
    ...choices.map((step, index) => ({
      step,
      turn: 2 * index + 1,
      isSpare: index >= ASKED.choices,
    })),
  ]
    // Criticism alternates with a chance to explain.
    .toSorted((a, b) => a.turn - b.turn)
    .map(({ step, isSpare }) => ({ ...step, section, isSpare }));
  const general = steps
    .slice(at)
    .filter((step) => step.section === "deepDive" && step.isSpare === false);
  const room = Math.max(general.length, ASKED.findings + ASKED.choices);
  const displaced = general.slice(Math.max(0, room - own.filter(isAsked).length));
  return [
    ...steps.slice(0, at),
    ...own,
    ...steps
      .slice(at)
      .map((step) => (displaced.includes(step) ? { ...step, isSpare: true } : step)),
  ];
}

function isAsked({ isSpare }: GuideStep): boolean {
  return isSpare !== true;
}
