import type { Failure } from "../content/model/outcome.ts";
import { StepThrew, Violation, stringify } from "./violation.ts";

/** A failure in a longer script shows only this many final steps. */
const MAX_STEPS = 100;

/** Checks the answer to one step. */
export interface StepJudge<Answer> {
  readonly expected: () => string;
  /** Throws a Violation if the answer is wrong. */
  readonly judge: (answer: Answer) => void;
}

/** Plays steps on the subject. A failure shows the steps up to the rejected answer. */
export function playScript<Step, Answer>(
  steps: readonly Step[],
  subject: (step: Step) => Answer,
  expect: (step: Step) => StepJudge<Answer>,
): void {
  const answers: Answer[] = [];
  for (const step of steps) {
    const { expected, judge } = expect(step);
    let answer: Answer;
    try {
      answer = subject(step);
    } catch (error) {
      if (error instanceof Violation) throw error;
      throw new StepThrew({ ...stepsSoFar(steps, answers), expected: expected() }, error);
    }
    try {
      judge(answer);
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      const soFar = stepsSoFar(steps, answers);
      const what = error.failure.what === "" ? soFar.what : `${soFar.what}: ${error.failure.what}`;
      throw new Violation({ ...error.failure, ...soFar, what });
    }
    answers.push(answer);
  }
}

/** The steps answered so far, plus the next one. */
export function stepsSoFar(steps: readonly unknown[], answers: readonly unknown[]): Failure {
  const last = stringify(steps[answers.length]);
  const earlierSteps = Math.max(0, answers.length + 1 - MAX_STEPS);
  const played = answers
    .slice(earlierSteps)
    .map((answer, i) => `${stringify(steps[earlierSteps + i])} -> ${stringify(answer)}`);
  return {
    what: `step ${answers.length + 1}: ${last}`,
    steps: [...played, last],
    ...(earlierSteps > 0 && { earlierSteps }),
  };
}
