import type { ReactNode } from "react";
import { TableHead } from "../report/report-table.tsx";

interface Props {
  readonly label: string;
  readonly columns: readonly string[];
  /** The `tr` elements. */
  readonly children: ReactNode;
}

/** A table that scrolls sideways in a narrow window. */
export function RecordTable({ label, columns, children }: Props): ReactNode {
  return (
    <div className="record-table" tabIndex={0} role="region" aria-label={label}>
      <table>
        <TableHead columns={columns} />
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
