/** The names in each set of two or more members whose work is the same. */
export function identicalWork<Entry extends { readonly member: string }>(
  entries: readonly Entry[],
  workOf: (entry: Entry) => string,
): string[][] {
  const byWork = new Map<string, string[]>();
  for (const entry of entries) {
    const work = workOf(entry);
    byWork.set(work, [...(byWork.get(work) ?? []), entry.member]);
  }
  return [...byWork.values()].filter(({ length }) => length > 1);
}
