import { emit } from "./sink.ts";

/* While budgets are measured, what the attempt prints is dropped, so that a forgotten log line fails no budget. */

/** This many prints come from the code that is measured, and not from a greeting at start-up. */
const MANY_PRINTS = 100;

let prints = 0;

/** Tells the grader, once, that the attempt keeps printing. Building that text still takes time. */
export function countPrint(): void {
  prints += 1;
  if (prints === MANY_PRINTS) emit({ t: "prints" });
}

/** Turns every method of the console into one that formats nothing. */
export function muteConsole(): void {
  const methods = Object.entries(console).filter(([, value]) => typeof value === "function");
  Object.assign(console, Object.fromEntries(methods.map(([name]) => [name, countPrint])), {
    assert: (holds: unknown) => holds || countPrint(),
  });
}
