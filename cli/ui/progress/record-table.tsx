import type { ReactNode } from "react";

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
        <thead>
          <tr>
            {columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
