/** One event in a hunt. */
export type HuntStep =
  | { readonly step: "drawn"; readonly seed: number; readonly drawn: string }
  | { readonly step: "found"; readonly calls: number; readonly score: number }
  | { readonly step: "revealed" };

/** The progress of one hunt. */
export interface Hunt {
  readonly seed: number;
  /** Identifies the wrong answer that was drawn, without revealing its name. */
  readonly drawn: string;
  state: "going" | "found" | "revealed";
  /** Fewest calls that found it, over all hunts on the same wrong answer. */
  bestCalls: number | undefined;
}

/** The hunts on one kata, oldest first. */
export function huntsOf(steps: readonly HuntStep[]): Hunt[] {
  const hunts: Hunt[] = [];
  for (const line of steps) {
    const last = hunts.at(-1);
    if (line.step === "drawn") {
      const bestCalls = hunts.findLast(({ drawn }) => drawn === line.drawn)?.bestCalls;
      hunts.push({ seed: line.seed, drawn: line.drawn, state: "going", bestCalls });
    } else if (last !== undefined) {
      if (line.step === "found") last.bestCalls = Math.min(line.calls, last.bestCalls ?? Infinity);
      if (last.state !== "found") last.state = line.step;
    }
  }
  return hunts;
}
