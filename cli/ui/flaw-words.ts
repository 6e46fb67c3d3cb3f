import type { FlawOutcome, FlawResult, WordedStep } from "../../graders/study/index.ts";

/** What holds in every drill, whether or not its request has a flaw. */
export const GROUND_RULES =
  "Any machine can crash between two steps. A caller that gets no answer may try again, and a queue can deliver a message twice. Each box is replicated, and sized for its ordinary load. A load balancer, a login or an ordinary refusal that is not shown is not a flaw. For a missing step, pick one beside the gap.";

export const NO_FLAW = "There is no flaw: this request is sound.";

const VERDICTS: Readonly<Record<FlawOutcome, string>> = {
  found: "Right: you found the flaw.",
  sound: "Right: this request is sound.",
  "wrong-option": "That is the step, but something else goes wrong.",
  "wrong-step": "The flaw is in another step.",
  missed: "This request has a flaw.",
  "false-alarm": "This request has no flaw.",
};

export function verdictText({ outcome }: FlawResult): string {
  return VERDICTS[outcome];
}

/** Where the flaw is, or in a sound request, what looks like one. */
export function placeText({ flaw, steps }: FlawResult): string {
  const numbers = new Intl.ListFormat("en").format(steps.map(String));
  if (steps.length === 0) return "Why it is fine";
  if (flaw === null)
    return steps.length === 1 ? `Why step ${numbers} is fine` : `Why steps ${numbers} are fine`;
  return steps.length === 1 ? `The flaw is in step ${numbers}` : `The flaw is in steps ${numbers}`;
}

export function stepText({ sentence, details }: WordedStep): string {
  return `${sentence} ${details}`.trim();
}

/** The heading to put above a step, if the drill shows several requests or jobs and this step begins one. */
export function headingAbove(step: WordedStep, steps: readonly WordedStep[]): string | undefined {
  const isFirst = steps.find(({ heading }) => heading === step.heading) === step;
  return isFirst && steps.some(({ heading }) => heading !== step.heading)
    ? step.heading
    : undefined;
}
