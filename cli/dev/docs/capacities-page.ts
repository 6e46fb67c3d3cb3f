import { readFileSync } from "node:fs";
import { join } from "node:path";
import { format } from "prettier";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { capacityTable } from "../../../graders/designs/render/capacity-table.ts";

const PAGE = "reference/capacities.md";
const TABLE = /(?<=<!-- capacities:begin.*-->)[^]*(?=<!-- capacities:end)/;

/** The page's name in docs/, and its text with the engine's own table. */
export async function capacitiesPage(): Promise<[string, string]> {
  const text = readFileSync(join(PACKAGE_ROOT, "docs", PAGE), "utf8");
  const updated = text.replace(TABLE, () => `\n\n${capacityTable(true)}\n\n`);
  return [PAGE, await format(updated, { parser: "markdown", printWidth: 100 })];
}
