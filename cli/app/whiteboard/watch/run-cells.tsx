import type { ReactElement, ReactNode } from "react";
import type { Run, Snapshot, StoredRow } from "../../../../graders/designs/index.ts";
import { NO_ROW, rowTitle } from "../../../ui/worksheet/run-words.ts";

/** Maximum number of stored values that get a table column each. With more, one column lists the changed rows. */
const MAX_VALUE_COLUMNS = 4;

/** Whether each stored value has its own table column. */
export function hasValueColumns({ stored }: Run): boolean {
  const counts = stored.map(({ columns }) => columns.length);
  return !counts.includes(0) && counts.reduce((a, b) => a + b, 0) <= MAX_VALUE_COLUMNS;
}

interface Props {
  readonly run: Run;
  readonly rows: Snapshot;
  /** The values that differ from these are bold. */
  readonly comparedTo: Snapshot;
  /** The indexes of the rows to show if they share one column. */
  readonly listed: readonly number[];
  /** Returns a control to show instead of a value. */
  readonly controlFor?: (row: StoredRow, column: number) => ReactNode;
}

/** The cells of a table row that show the stored rows. */
export function StoredCells({ run, rows, comparedTo, listed, controlFor }: Props): ReactNode {
  const valueOf = (row: StoredRow, at: number, column: number): ReactNode => {
    const value = rows[at]?.[column];
    const isSame = value === comparedTo[at]?.[column];
    return controlFor?.(row, column) ?? (isSame ? value : <b>{value}</b>);
  };
  if (hasValueColumns(run))
    return run.stored.map((row, at) =>
      rows[at] ? (
        row.columns.map((name, column) => (
          <td key={name} className="run-stored" data-label={name} translate="no">
            {valueOf(row, at, column)}
          </td>
        ))
      ) : (
        <td key={at} className="run-stored" data-label={rowTitle(row)} colSpan={row.columns.length}>
          <i>{NO_ROW}</i>
        </td>
      ),
    );
  const listOf = (row: StoredRow, at: number): ReactElement => (
    <dl key={at} translate="no">
      <dt>{rowTitle(row)}</dt>
      {!rows[at] && (
        <dd>
          <i>{NO_ROW}</i>
        </dd>
      )}
      {rows[at]?.map((_, column) => (
        <dd key={column}>
          <span>{row.columns[column]}</span> {valueOf(row, at, column)}
        </dd>
      ))}
    </dl>
  );
  return (
    <td className="run-stored">
      {run.stored.map((row, at) => listed.includes(at) && listOf(row, at))}
    </td>
  );
}
