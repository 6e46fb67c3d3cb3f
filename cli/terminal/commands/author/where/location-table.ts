import { pathFrom } from "../../../../../graders/files/index.ts";
import type { CliContext } from "../../../../context.ts";

/** A named line in a file. */
export interface SourceLocation {
  readonly name: string;
  /** Absolute path. */
  readonly file: string;
  readonly line: number;
}

/** Names and `file:line` in two columns, or on separate lines in a narrow terminal. */
export function locationTable(
  locations: readonly SourceLocation[],
  { cwd, columns }: Pick<CliContext, "cwd" | "columns">,
): string {
  const rows = locations.map(({ name, file, line }) => ({
    name,
    at: `${pathFrom(cwd, file)}:${line}`,
  }));
  const widest = Math.max(0, ...rows.map(({ name }) => name.length));
  const fits = rows.every(({ at }) => widest + 2 + at.length <= columns);
  return rows
    .map(({ name, at }) => (fits ? `${name.padEnd(widest)}  ${at}\n` : `${name}\n  ${at}\n`))
    .join("");
}
