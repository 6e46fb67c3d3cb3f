import { type Part, pointsNeeded, toTenth } from "../../../graders/worksheet/grading/judge-mark.ts";
import { add } from "../../../graders/worksheet/grading/score.ts";
import type {
  Score,
  WorksheetReport,
} from "../../../graders/worksheet/grading/worksheet-report.ts";

export interface ScoreRow {
  readonly label: string;
  readonly score: string;
  readonly detail: string;
}

/** The points, grouped by how reliable they are. */
export function scoreRows(report: WorksheetReport): ScoreRow[] {
  const { computed, matched, estimates, diagram, api, dataModel, claimed, hints, notJudged } =
    report;
  const hits = [...(hints?.requirements.hits ?? []), ...(hints?.reasoning.hits ?? [])];
  const found = hits.filter(({ credit }) => credit === 1).length;
  return [
    {
      label: "Computed",
      score: outOf(computed),
      detail: `estimates ${outOf(estimates)} · diagram ${outOf(diagram)}`,
    },
    {
      label: "Matched by name",
      score: outOf(matched),
      detail: `api ${outOf(api)} · data model ${outOf(dataModel)}`,
    },
    ...(claimed === null
      ? []
      : [
          {
            label: "With claims",
            score: outOf(claimed),
            detail: `as claimed, not computed: it would ${claimed.reached ? "" : "not "}pass`,
          },
        ]),
    {
      label: "Checklist",
      score: "-",
      detail: hints === null ? "left out" : `${found} of ${hits.length} points found in the prose`,
    },
    {
      label: "Not judged",
      score: "-",
      detail: `${notJudged.join(", ").toLowerCase()}: for a person to judge`,
    },
  ];
}

const PART_NAMES: Partial<Record<Part, string>> = { dataModel: "data model", api: "API" };

/** Whether the passing score is reached, and if not, why. */
export function verdictText({
  computed,
  matched,
  threshold,
  reached,
  emptyParts,
}: WorksheetReport): string {
  const { points, of } = add(computed, matched);
  const needed = pointsNeeded(threshold, of);
  const total = `Computed and matched: ${toTenth(points)} of ${of}.`;
  const passingScore = `The passing score of ${needed} (${threshold} %)`;
  if (reached) return `${total} ${passingScore} is reached.`;
  const parts = `A pass needs something in every part, and nothing counts in: ${emptyParts.map((part) => PART_NAMES[part] ?? part).join(", ")}.`;
  if (toTenth(points) >= needed) return `${total} That is enough points, but no pass. ${parts}`;
  return `${total} ${passingScore} is not reached.${emptyParts.length === 0 ? "" : ` ${parts}`}`;
}

function outOf({ points, of }: Score): string {
  return `${toTenth(points)}/${of}`;
}
