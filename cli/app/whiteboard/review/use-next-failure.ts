import { useMemo } from "react";
import { agendaOf } from "../../../../graders/designs/index.ts";
import { usePage } from "../state/page.ts";
import { runSheet } from "../state/run-sheet.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/**
 * The headline of the failure that a challenge has after a suggested change, if any. A change fixes one problem, and
 * another may be hidden behind it. Incidents are skipped, because they are slow. A mock interview does not look ahead.
 */
export function useNextFailure(
  challengeId: string | undefined,
  changedSheet: string | undefined,
): string | undefined {
  const { system, changed } = usePage();
  const { subject, ui } = useWhiteboard();
  return useMemo(() => {
    if (ui.isRunLocked || challengeId === undefined || changedSheet === undefined) return undefined;
    const run = runSheet(system, changedSheet, { set: changed ?? {}, skipsIncidents: true });
    const agenda = agendaOf(subject, run.report, run.calculation, run.findings);
    const { items = [] } = agenda.find(({ id }) => id === challengeId) ?? {};
    return items.find(({ failure }) => failure)?.failure?.headline;
  }, [system, changed, subject, ui.isRunLocked, challengeId, changedSheet]);
}
