/** Referees judge the answers where the rules leave a choice. */
import type { Step } from "kata/harness";

export type Referee<Setup> = (setup: Setup) => (step: Step, answer: unknown) => void;

export function allOf<Setup>(...referees: Referee<Setup>[]): Referee<Setup> {
  return (setup) => {
    const judges = referees.map((referee) => referee(setup));
    return (step, answer) => judges.forEach((judge) => judge(step, answer));
  };
}
