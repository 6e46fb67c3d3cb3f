import type { ReactNode } from "react";
import type { StoredData } from "../../../../graders/designs/index.ts";
import { MAX_DRAWER_LINES, fitsInDrawer } from "../layout/box-size.ts";

export interface DrawerLine {
  readonly name: string;
  readonly keys: string;
}

/** A box's regions, and one line for each of its tables, with the first column of each key, which is all that fits. */
export function drawerLines(
  regions: number | undefined,
  stored: readonly StoredData[],
): DrawerLine[] {
  const tableLines = stored.flatMap(({ data, tables }) =>
    tables.length === 0
      ? { name: data, keys: "no table yet" }
      : tables.map(({ name, keys }) => ({
          name,
          keys:
            keys.length === 0
              ? "no key"
              : `by ${[...new Set(keys.map(({ columns }) => columns[0]))].join(", ")}`,
        })),
  );
  const regionLine = { name: "", keys: `${regions} region${regions === 1 ? "" : "s"}` };
  const lines = regions === undefined ? tableLines : [regionLine, ...tableLines];
  const wrapped = lines.flatMap(({ name, keys }) =>
    fitsInDrawer(`${name} ${keys}`)
      ? { name, keys }
      : [
          { name, keys: "" },
          { name: "", keys },
        ],
  );
  if (wrapped.length <= MAX_DRAWER_LINES) return wrapped;
  return lines.length <= MAX_DRAWER_LINES
    ? lines
    : [
        ...lines.slice(0, MAX_DRAWER_LINES - 1),
        { name: "", keys: `and ${lines.length - MAX_DRAWER_LINES + 1} more` },
      ];
}

/** The list that hangs below a box. */
export function Drawer({ lines }: { readonly lines: readonly DrawerLine[] }): ReactNode {
  return (
    lines.length > 0 && (
      <span className="tables" translate="no">
        {lines.map(({ name, keys }, at) => (
          <span key={at} title={`${name} ${keys}`}>
            {name !== "" && <b>{name}</b>}
            {name !== "" && " "}
            {keys !== "" && <span>{keys}</span>}
          </span>
        ))}
      </span>
    )
  );
}
