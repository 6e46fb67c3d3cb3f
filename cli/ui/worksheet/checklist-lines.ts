import type { RuledHit, WorksheetReport } from "../../../graders/designs/index.ts";
import { type ReportLine, listLine, markOf, quoted } from "./report-line.ts";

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
  const others = hints.unrecognised
    .slice(0, MAX_UNRECOGNIZED)
    .map(({ line, text }) => ({ line, text: quoted(text) }));
  return [
    ...hits.filter(isShown).map(hitLine),
    ...(empty.length === 0
      ? []
      : [{ mark: "warning" as const, text: `nothing written: ${empty.join(", ")}` }]),
    ...listLine("none", "Not on the checklist, but may be fine", others),
  ];
}

function hitLine({ id, say, line, credit, evidence, note, ruling }: RuledHit): ReportLine {
  const about = { id, subject: id, label: "", mark: markOf(credit) };
  if (ruling !== undefined) {
    const text = `${ruling.ruling}ed by ${ruling.by} on ${ruling.at.slice(0, 10)}`;
    return {
      ...about,
      label: say.replace(/\.$/, ""),
      line: ruling.line,
      text,
      more: ruling.text && quoted(ruling.text),
    };
  }
  if (line === undefined) return { ...about, mark: "warning", text: `${say} Not found.` };
  const why = note === undefined ? "" : ` (${WHY[note]})`;
  return { ...about, line, text: say, more: evidence.map(quoted).join(", ") + why };
}
