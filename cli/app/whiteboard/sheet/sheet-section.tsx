import type { ReactElement, ReactNode } from "react";
import { toTenth } from "../../../../graders/designs/index.ts";
import { practiceLines } from "../../../ui/worksheet/estimate-lines.ts";
import { ReportLines } from "../findings/report-lines.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { GRADED_PARTS } from "../state/graded-parts.ts";
import type { Part } from "../text/read-parts.ts";
import { MissingColumns } from "./missing-columns.tsx";

/** What earns no points, or is made on the board. */
const FOLDED = new Map([
  ["requirements", "Requirements (no points)"],
  ["design", "The data, and what one machine can do"],
  ["boxes", "Your boxes, as a table"],
  ["requests", "Your requests, as text"],
  ["background jobs", "Your background jobs, as text"],
  ["questions", "Questions"],
  ["decisions", "Decisions (no points)"],
  ["bottlenecks", "Bottlenecks (no points)"],
]);

interface Props {
  /** From its heading on. */
  readonly parts: readonly Part[];
  readonly render: (part: Part) => ReactNode;
}

/** A section of a sheet that has a board. What counts is in view, with its result, and the rest is folded. */
export function SheetSection({ parts, render }: Props): ReactElement {
  const { run } = useWhiteboard();
  const { section = "" } = parts[0] ?? {};
  if (FOLDED.has(section))
    return (
      <details>
        <summary>{FOLDED.get(section)}</summary>
        {parts.slice(1).map(render)}
      </details>
    );
  const practice = parts.findIndex(({ raw }) => raw.startsWith("**Optional practice"));
  return (
    <>
      {(practice < 0 ? parts : parts.slice(0, practice)).map(render)}
      <SectionResult section={section} />
      {practice >= 0 && (
        <details>
          <summary>More estimates, for practice (no points)</summary>
          {parts.slice(practice + 1).map(render)}
          {run && <ReportLines lines={practiceLines(run.report, "app")} />}
        </details>
      )}
    </>
  );
}

function SectionResult({ section }: { readonly section: string }): ReactNode {
  const { report } = useWhiteboard().run ?? {};
  const part = GRADED_PARTS.find((it) => it.section === section);
  if (report === undefined || part === undefined) return undefined;
  const lines = part.linesOf(report, "app");
  if (lines.every(({ id }) => id === undefined)) return undefined;
  const { points, of } = report[part.id];
  const isEnough = !report.emptyParts.includes(part.id);
  return (
    <>
      <p>
        <span className="pill" data-tone={isEnough ? "good" : "warn"}>
          {toTenth(points)} of {of} points: {isEnough ? "enough" : "not yet enough"} for a pass
        </span>
      </p>
      <ReportLines lines={lines} />
      {part.id === "dataModel" && <MissingColumns />}
    </>
  );
}
