import type {
  RuledHit,
  WorksheetReport,
} from "../../../graders/designs/grading/worksheet-report.ts";
import { type ReportLine, markOf, quoted } from "./report-line.ts";

const MAX_UNRECOGNIZED = 8;

const WHY = {
  negated: "negated there: check it yourself",
  list: "a list, not a claim",
  copied: "copied from what you were given",
  half: "half of it",
} as const;

/** Each point that the prose should make, with the matching line. An empty part reveals no points. */
export function checklistLines({ hints, emptyParts }: WorksheetReport): ReportLine[] {
  if (hints === null) return [];
  const hits = [...hints.requirements.hits, ...hints.reasoning.hits];
  const empty = emptyParts.filter((part) => hits.some(({ id }) => id.startsWith(`${part}.`)));
  const isShown = ({ id, ruling }: RuledHit): boolean =>
    ruling !== undefined || !empty.some((part) => id.startsWith(`${part}.`));
  const others = hints.unrecognised.slice(0, MAX_UNRECOGNIZED).map(({ line }) => line);
  return [
    ...hits.filter(isShown).map(hitLine),
    ...(empty.length === 0
      ? []
      : [{ mark: "warning" as const, text: `nothing written: ${empty.join(", ")}` }]),
    ...(others.length === 0
      ? []
      : [
          {
            mark: "none" as const,
            text: `not on the checklist, but may be fine: line ${others.join(", ")}`,
          },
        ]),
  ];
}

function hitLine({ id, say, line, credit, evidence, note, ruling }: RuledHit): ReportLine {
  if (ruling !== undefined) {
    const more = ruling.text === undefined ? "" : `line ${ruling.line} ${quoted(ruling.text)}`;
    return {
      id,
      mark: markOf(credit),
      text: `${id}: ${ruling.ruling}ed by ${ruling.by} on ${ruling.at.slice(0, 10)}`,
      more,
    };
  }
  if (line === undefined) return { id, mark: "warning", text: `${id}: ${say} Not found.` };
  const why = note === undefined ? "" : ` (${WHY[note]})`;
  return {
    id,
    mark: markOf(credit),
    text: `${id}: ${say}`,
    more: `line ${line} ${evidence.map(quoted).join(", ")}${why}`,
  };
}
