import type { Part } from "../../../../graders/designs/index.ts";
import { apiLines } from "../../../ui/worksheet/api-lines.ts";
import { dataModelLines } from "../../../ui/worksheet/data-model-lines.ts";
import { estimateLines } from "../../../ui/worksheet/estimate-lines.ts";
import { readParts } from "../text/read-parts.ts";

/** What earns points beside the design. */
export const GRADED_PARTS = [
  { id: "estimates", section: "estimates", linesOf: estimateLines },
  { id: "dataModel", section: "data model", linesOf: dataModelLines },
  { id: "api", section: "api", linesOf: apiLines },
] as const;

/** The line of the first field of one of them. */
export function firstLineOf(text: string, id: Part): number | undefined {
  const { section } = GRADED_PARTS.find((it) => it.id === id) ?? {};
  const field = readParts(text).find(
    (it) => it.section === section && (it.token === undefined || it.token.type === "table"),
  );
  // A table's first row comes after its heading and the rule below that.
  return field && field.line + (field.token === undefined ? 0 : 2);
}
