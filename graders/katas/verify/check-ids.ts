/** The released ID of each check that has since been renamed. */
const RELEASED_IDS: ReadonlyMap<string, string> = new Map([
  ["budget-sensitivity", "budget-has-teeth"],
  ["forbidden-apis", "reach"],
  ["placeholders", "unwritten"],
  ["required-mistakes", "stock-mutants"],
  ["spec-duration", "two-looks"],
  ["unused-properties", "no-dead-weight"],
]);

/** Maps either ID of a check to the released one, which --json, JUnit and the content hash use. */
export function releasedCheckId(id: string): string {
  return RELEASED_IDS.get(id) ?? id;
}

/** Maps either ID of a check to the current one. */
export function currentCheckId(id: string): string {
  return [...RELEASED_IDS].find(([, released]) => released === id)?.[0] ?? id;
}
