/** What decides a place, most important first. Lower is better. */
export type Criteria = readonly number[];

/** The entries, best first, each with its place. Ties share a place, and keep their order. */
export function withPlaces<Entry>(
  entries: readonly Entry[],
  criteriaOf: (entry: Entry) => Criteria,
): (Entry & { readonly place: number })[] {
  const sorted = entries
    .map((entry) => ({ entry, criteria: criteriaOf(entry) }))
    .toSorted((a, b) => compareCriteria(a.criteria, b.criteria));
  return sorted.map(({ entry, criteria }) => ({
    ...entry,
    place: 1 + sorted.findIndex((other) => compareCriteria(other.criteria, criteria) === 0),
  }));
}

export function compareCriteria(a: Criteria, b: Criteria): number {
  const at = a.findIndex((value, index) => value !== b[index]);
  return at < 0 ? 0 : Math.sign((a[at] ?? 0) - (b[at] ?? 0));
}
