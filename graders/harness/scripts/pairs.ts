/**
 * Rows with one value from each column, in which every two values from different columns meet at
 * least once. Greedy, so there are few rows, though not always the fewest.
 */
export function coverPairs<T>(columns: readonly (readonly T[])[]): T[][] {
  if (columns.length < 2) return columns[0]?.map((value) => [value]) ?? [[]];
  const cells = columns.flatMap((values, column) => values.map((value) => ({ column, value })));
  const unmet = new Map(
    cells.map((cell) => [cell, new Set(cells.filter(({ column }) => column !== cell.column))]),
  );
  const rows: T[][] = [];
  for (const [cell, partners] of unmet) {
    for (const partner of partners) {
      const row = [cell, partner];
      for (const column of columns.keys()) {
        if (column === cell.column || column === partner.column) continue;
        const gain = (next: typeof cell): number =>
          row.filter((placed) => unmet.get(next)!.has(placed)).length;
        const candidates = cells.filter((next) => next.column === column);
        row.push(candidates.reduce((best, next) => (gain(next) > gain(best) ? next : best)));
      }
      for (const one of row) for (const other of row) unmet.get(one)!.delete(other);
      rows.push(row.sort((a, b) => a.column - b.column).map(({ value }) => value));
    }
  }
  return rows;
}
