import { type EditionAdvice, type Face, textOf, toTenth } from "../../../graders/designs/index.ts";
import { faultLine } from "./fault-line.ts";
import type { ReportSection } from "./report-sections.ts";

/** What a newer edition of the rules would find, without marks, since none of it counts. */
export function adviceSection(
  { edition, points, reached, findings }: EditionAdvice,
  face: Face,
): ReportSection {
  const params = { edition, points: toTenth(points), reached };
  return {
    id: "advice",
    title: "Advice from newer rules (no points lost)",
    lines: [
      ...findings.map((it) => ({
        ...faultLine(it, face),
        mark: "none" as const,
        title: it.label,
      })),
      { mark: "none", text: textOf({ rule: "newer-edition", params }, face) },
    ],
  };
}
