import { useQueryClient } from "@tanstack/react-query";
import { type ReactElement, useEffect } from "react";
import type { OpenScaling } from "../../../../workspace/api/scaling.ts";

const REFRESH_MS = 20_000;

/** The workspace keeps the time, so the page agrees with the terminal and the report. */
export function RoundClock({ task, minutesUsed, plannedMinutes }: OpenScaling): ReactElement {
  const queries = useQueryClient();
  useEffect(() => {
    const refresh = (): void => void queries.invalidateQueries({ queryKey: ["scaling", task] });
    const timer = setInterval(refresh, REFRESH_MS);
    return () => clearInterval(timer);
  }, [queries, task]);
  return (
    <span className="soft" role="timer">
      {minutesUsed} of {plannedMinutes} minutes used
    </span>
  );
}
