import { useMemo, useState } from "react";
import { type AgendaEntry, type Trials, withBases } from "../../../../graders/designs/index.ts";
import { trialsOn } from "../state/search-run.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

interface Searched {
  readonly opened: string | undefined;
  /** The challenges that passed at the search, and have not failed since. */
  readonly ids: readonly string[];
  readonly trials: Trials;
}

/**
 * The agenda, in which each pass has its basis. The slow search runs when the user opens something,
 * or when a further challenge passes, and not after every edit.
 * @param opened the ID of the open entry
 */
export function useAgendaWithBases(
  agenda: readonly AgendaEntry[],
  opened: string | undefined,
): readonly AgendaEntry[] {
  const whiteboard = useWhiteboard();
  const { run } = whiteboard;

  const challenges = run?.report.design?.challenges ?? [];
  const passed = challenges.filter(({ state }) => state === "passed").map(({ id }) => id);
  const search = (): Searched => ({ opened, ids: passed, trials: trialsOn(whiteboard) });
  const [searched, setSearched] = useState(search);
  // An edit leaves incidents unplayed for a moment, so a challenge that is not checked keeps its place.
  const open = challenges.filter(({ state }) => state === "failed" || state === "needs-answer");
  const ids = searched.ids.filter((id) => !open.some((it) => it.id === id));
  if (searched.opened !== opened || passed.some((id) => !ids.includes(id))) setSearched(search());
  else if (ids.length < searched.ids.length) setSearched({ ...searched, ids });

  const { trials } = searched;
  return useMemo(() => {
    if (!run?.calculation || run.report.design === null) return agenda;
    const explained = withBases(run.calculation, run.report.design, trials).challenges;
    return agenda.map((entry) => {
      const challenge = entry.challenge && explained.find(({ id }) => id === entry.id);
      return challenge === undefined ? entry : { ...entry, challenge };
    });
  }, [agenda, run, trials]);
}
