/** Points earned, out of the maximum. */
export interface Score {
  readonly points: number;
  readonly of: number;
}

/** Rounds to a hundredth, so that reports never show floating-point noise. */
export function score(points: number, of: number): Score {
  return { points: Math.round(points * 100) / 100, of };
}

export function add(...scores: readonly Score[]): Score {
  return score(sum(scores.map(({ points }) => points)), sum(scores.map(({ of }) => of)));
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
