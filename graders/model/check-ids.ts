/** The former ID of each renamed check of `kata author verify`. Waivers in stored packs may have it. */
const FORMER_IDS: ReadonlyMap<string, string> = new Map([
  ["budget-sensitivity", "budget-has-teeth"],
  ["forbidden-apis", "reach"],
  ["placeholders", "unwritten"],
  ["required-mistakes", "stock-mutants"],
  ["spec-duration", "two-looks"],
  ["unused-properties", "no-dead-weight"],
]);

/** The ID that a check had first. The content hash uses it, so that recorded verifications stay valid. */
export function formerCheckId(id: string): string {
  return FORMER_IDS.get(id) ?? id;
}

/** Maps either ID of a check to the current one. */
export function currentCheckId(id: string): string {
  return [...FORMER_IDS].find(([, former]) => former === id)?.[0] ?? id;
}
