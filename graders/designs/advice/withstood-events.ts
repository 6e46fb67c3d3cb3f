import type { DesignVerdict } from "../judge/design-verdict.ts";

const NO_EVENT = /^(?:request\.|question\.|jobs|exact|sizes)/;
/** The steps alone decide these. */
const OF_ANY_SIZE = new Set(["race", "retry", "crash"]);

/** The labels of what a design has really survived. While a size or a key is open, the rest ran on kata's own. */
export function withstoodEvents({ checks, missedGates }: DesignVerdict): string[] {
  return checks
    .filter(({ id, faults }) => faults.length === 0 && !NO_EVENT.test(id))
    .filter(({ id }) => OF_ANY_SIZE.has(id) || !missedGates.includes("sizes"))
    .map(({ label }) => label);
}
