import type { ReactNode } from "react";
import { Card } from "../parts/card.tsx";

interface Props {
  readonly label: string;
  readonly columns: readonly ReactNode[];
  /** The `tr` elements. */
  readonly children: ReactNode;
}

/** A table on a card, which scrolls sideways in a narrow window. */
export function RecordTable({ label, columns, children }: Props): ReactNode {
  return (
    <Card padding="flush" className="record-table" tabIndex={0} role="region" aria-label={label}>
      <table>
        <thead>
          <tr>
            {columns.map((name, at) => (
              <th key={at} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </Card>
  );
}

/** Rows of plain cells for a `RecordTable`. The first cell names its row. */
export function Rows({ of }: { readonly of: readonly (readonly ReactNode[])[] }): ReactNode {
  return of.map(([name, ...cells], row) => (
    <tr key={row}>
      <th scope="row">{name}</th>
      {cells.map((cell, at) => (
        <td key={at}>{cell}</td>
      ))}
    </tr>
  ));
}
