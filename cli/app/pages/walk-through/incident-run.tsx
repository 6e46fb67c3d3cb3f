import { type ReactNode, useMemo } from "react";
import { playSheet, readSheet, type System } from "../../../../graders/designs/index.ts";
import { IncidentFigure } from "../../../ui/incident/incident-figure.tsx";
import { sheetSubject } from "../../../../graders/worksheets/index.ts";

interface Props {
  readonly system: System;
  readonly sheet: string;
  readonly incident: string;
}

/** A chart of how a design behaves during an incident. */
export function IncidentRun({ system, sheet, incident }: Props): ReactNode {
  const result = useMemo(() => {
    const { worksheet } = readSheet(sheet);
    const subject = sheetSubject(system, worksheet);
    const playing = subject && playSheet(subject, worksheet, { event: incident });
    return playing && "played" in playing ? playing.played[0]?.result : undefined;
  }, [system, sheet, incident]);
  return result && <IncidentFigure result={result} />;
}
