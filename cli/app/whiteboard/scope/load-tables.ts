import { formatQuantity, type ScopeEstimate } from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import { formulaWords } from "../words/formula-words.ts";

const NOTE = "You estimate some of these numbers below. Each appears here once you have it right.";

/**
 * The worksheet's sections with the load and data tables. Empty for a worksheet from version 0.7.0.
 * An estimate shows its value only once the user has it right, since the tables would otherwise give it away.
 */
export function loadTables(
  { subject, sheet: { text }, run }: Whiteboard,
  estimates: readonly ScopeEstimate[],
): string {
  const start = text.indexOf("\n## Load\n");
  const end = text.indexOf("\n## Assumptions\n", start);
  if (start === -1 || end === -1) return "";
  const words = new Map<string, string>();
  for (const [at, { id }] of estimates.entries()) {
    const row = run?.report.estimates.rows.find((it) => it.id === id);
    const value = row?.credit === 1 && formatQuantity(subject.amounts(id).value, row.kind);
    words.set(id, value || `*estimate ${at + 1}*`);
  }
  const tables = text
    .slice(start, end)
    .replace(/`(.+?)`/g, (written, code: string) => formulaWords(subject, code, words) ?? written);
  const hasBlank = estimates.some((_, at) => tables.includes(`*estimate ${at + 1}*`));
  return hasBlank ? tables.replace("## Load\n", `$&\n${NOTE}\n`) : tables;
}
