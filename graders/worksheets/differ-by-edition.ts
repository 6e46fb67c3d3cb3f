import { editionRules } from "../designs/render/edition-rules.ts";
import { compareEditions } from "../designs/review/points/edition-advice.ts";
import type { WorksheetReport } from "../designs/review/points/worksheet-report.ts";
import { editionNumbered } from "../designs/task/editions/editions.ts";

/**
 * Whether a later edition means more to a sheet than another number: it states other rules, finds
 * something new, or gives another grade. Both reports must be on the same sheet.
 */
export function differByEdition(earlier: WorksheetReport, later: WorksheetReport): boolean {
  const rulesOf = ({ edition }: WorksheetReport): string => editionRules(editionNumbered(edition));
  return (
    rulesOf(earlier) !== rulesOf(later) ||
    earlier.total.points !== later.total.points ||
    earlier.reached !== later.reached ||
    compareEditions(earlier, later).findings.length > 0
  );
}
