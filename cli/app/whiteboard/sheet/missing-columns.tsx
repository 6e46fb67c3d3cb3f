import type { ReactNode } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";

/** A collapsed hint that reveals only the columns that the user's tables lack. */
export function MissingColumns(): ReactNode {
  const { entities = [] } = useWhiteboard().run?.report.dataModel ?? {};
  const tables = entities.filter(
    (it) => it.required && it.line !== undefined && it.missingColumns.length > 0,
  );
  return (
    tables.length > 0 && (
      <details>
        <summary>Show the missing columns</summary>
        {tables.map(({ id, evidence, missingColumns }) => (
          <p key={id}>
            Add <code>{missingColumns.join(", ")}</code> to {evidence}.
          </p>
        ))}
      </details>
    )
  );
}
