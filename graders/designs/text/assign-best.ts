/**
 * Pairs rows with columns to maximize the total weight. Each column is used at most once, and a
 * weight of 0 never pairs. The Hungarian algorithm, O(rows² x columns).
 * @param weights one row for each thing to match; all weights >= 0
 * @returns each row's column, or undefined if the row is unmatched
 */
export function assignBest(weights: readonly (readonly number[])[]): (number | undefined)[] {
  const rows = weights.length;
  const width = Math.max(0, ...weights.map((row) => row.length));
  // One dummy column per row, so that any row can stay unmatched.
  const columns = width + rows;
  const cost = (row: number, column: number): number => -(weights[row]?.[column] ?? 0);
  const rowPotential = new Float64Array(rows + 1);
  const columnPotential = new Float64Array(columns + 1);
  // Index 0 is a sentinel; rows and columns count from 1.
  const rowOf = new Int32Array(columns + 1);
  const before = new Int32Array(columns + 1);
  for (let row = 1; row <= rows; row += 1) {
    const minSlack = new Float64Array(columns + 1).fill(Number.POSITIVE_INFINITY);
    const used = new Uint8Array(columns + 1);
    rowOf[0] = row;
    let at = 0;
    do {
      used[at] = 1;
      const current = at0(rowOf, at);
      let next = 0;
      let step = Number.POSITIVE_INFINITY;
      for (let column = 1; column <= columns; column += 1) {
        if (used[column] === 1) continue;
        const reduced =
          cost(current - 1, column - 1) - at0(rowPotential, current) - at0(columnPotential, column);
        if (reduced < at0(minSlack, column)) {
          minSlack[column] = reduced;
          before[column] = at;
        }
        if (at0(minSlack, column) < step) {
          step = at0(minSlack, column);
          next = column;
        }
      }
      for (let column = 0; column <= columns; column += 1) {
        if (used[column] === 1) {
          const taken = at0(rowOf, column);
          rowPotential[taken] = at0(rowPotential, taken) + step;
          columnPotential[column] = at0(columnPotential, column) - step;
        } else {
          minSlack[column] = at0(minSlack, column) - step;
        }
      }
      at = next;
    } while (rowOf[at] !== 0);
    while (at !== 0) {
      const previous = at0(before, at);
      rowOf[at] = at0(rowOf, previous);
      at = previous;
    }
  }
  const columnOf: (number | undefined)[] = weights.map(() => undefined);
  for (let column = 1; column <= columns; column += 1) {
    const row = at0(rowOf, column) - 1;
    if (row >= 0 && cost(row, column - 1) < 0) columnOf[row] = column - 1;
  }
  return columnOf;
}

function at0(values: Float64Array | Int32Array, index: number): number {
  return values[index] ?? 0;
}
