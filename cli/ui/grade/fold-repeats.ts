const MIN_REPEATS = 4;

/** Rows for a list of steps, each with the index of its first step. A run of equal steps is one row. */
export function foldRepeats(steps: readonly string[]): { text: string; index: number }[] {
  const rows = [];
  for (let index = 0; index < steps.length;) {
    const step = steps[index] ?? "";
    const next = steps.findIndex((other, i) => i > index && other !== step);
    const count = (next < 0 ? steps.length : next) - index;
    const isFolded = count >= MIN_REPEATS;
    rows.push({ text: isFolded ? `${count} times: ${step}` : step, index });
    index += isFolded ? count : 1;
  }
  return rows;
}
