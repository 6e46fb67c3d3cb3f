import type { Failure } from "../model/outcome.ts";
import { StepThrew, Violation, stringify } from "./violation.ts";

/** Of a longer script, a failure tells only the last steps. */
const MOST_STEPS = 100;

/** What is said of the answer to one step. */
export interface StepJudge<Answer> {
  readonly expected: () => string;
  /** Throws a Violation when the answer is refused. */
  readonly judge: (answer: Answer) => void;
}

/** Plays steps on the subject. A failure is told as the steps up to the answer that was refused. */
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
      const told = stepsSoFar(steps, answers);
      const what = error.failure.what === "" ? told.what : `${told.what}: ${error.failure.what}`;
      throw new Violation({ ...error.failure, ...told, what });
    }
    answers.push(answer);
  }
}

/** The steps that have their answers, and the one after them. */
export function stepsSoFar(steps: readonly unknown[], answers: readonly unknown[]): Failure {
  const last = stringify(steps[answers.length]);
  const earlierSteps = Math.max(0, answers.length + 1 - MOST_STEPS);
  const played = answers
    .slice(earlierSteps)
    .map((answer, i) => `${stringify(steps[earlierSteps + i])} -> ${stringify(answer)}`);
  return {
    what: `step ${answers.length + 1}: ${last}`,
    steps: [...played, last],
    ...(earlierSteps > 0 && { earlierSteps }),
  };
}
