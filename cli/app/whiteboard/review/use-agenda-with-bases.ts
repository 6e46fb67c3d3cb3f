import { useMemo, useState } from "react";
import { type AgendaEntry, type Trials, withBases } from "../../../../graders/designs/index.ts";
import { trialsOn } from "../state/search-run.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

interface Searched {
  readonly opened: string | undefined;
  /** The IDs of the challenges that passed at the time of the last search, and have not failed since. */
  readonly ids: readonly string[];
  readonly trials: Trials;
}

/**
 * The agenda, with the basis of each passed challenge. Finding the bases is slow, so it runs only when the user
 * opens an entry or another challenge passes, not after every edit.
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
  // Keep `not-checked` challenges in `ids`: an edit briefly skips the incidents, which should not force a search.
  const open = challenges.filter(({ state }) => state === "failed" || state === "needs-answer");
  const ids = searched.ids.filter((id) => !open.some((it) => it.id === id));
  if (searched.opened !== opened || passed.some((id) => !ids.includes(id))) setSearched(search());
  else if (ids.length < searched.ids.length) setSearched({ ...searched, ids });

  const { trials } = searched;
  return useMemo(() => {
    if (!run?.calculation) return agenda;
    const explained = withBases(run.calculation, run.report.design, trials).challenges;
    return agenda.map((entry) => {
      const challenge = entry.challenge && explained.find(({ id }) => id === entry.id);
      return challenge === undefined ? entry : { ...entry, challenge };
    });
  }, [agenda, run, trials]);
}
