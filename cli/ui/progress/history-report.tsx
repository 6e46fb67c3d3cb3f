import type { ReactNode } from "react";
import type { KataHistory } from "../../../graders/records/index.ts";
import { EmptyState } from "../parts/empty-state.tsx";
import { RecordTable } from "../table/record-table.tsx";
import { OLDER_SPEC_MARK, summaryOf } from "./history-facts.ts";
import { KataAttempts } from "./kata-attempts.tsx";
import { PageLink } from "./page-link.tsx";

/** How many katas are shown in full. The rest get one line each. */
export const MAX_FULL_KATAS = 10;
const COLUMNS = [
  "Kata",
  "Attempts",
  "Best points",
  "Run time against ours",
  "Hints",
  "Minutes from start to solved",
];

/** Attempts over time, the most recent katas first. */
export function HistoryReport({ katas }: { readonly katas: readonly KataHistory[] }): ReactNode {
  if (katas.length === 0)
    return (
      <EmptyState title="No attempt yet">
        Once you grade a kata, its points and speed appear here.
      </EmptyState>
    );
  const sorted = katas.toSorted((a, b) => lastWorkOn(b).localeCompare(lastWorkOn(a)));
  const rows = sorted.map((it) => ({
    ...summaryOf(it),
    minutes: it.attempts.flatMap(({ minutesToSolve = [] }) => minutesToSolve),
  }));
  const longest = Math.max(1, ...rows.flatMap(({ minutes }) => minutes));
  return (
    <div className="progress-report">
      <RecordTable label="All katas" columns={COLUMNS}>
        {rows.map(({ kata, tries, best, ratio, hints, minutes }) => (
          <tr key={kata}>
            <th scope="row">
              <PageLink to="kataHistory" name={kata}>
                {kata}
              </PageLink>
            </th>
            {[tries, best, ratio, hints].map((cell, at) => (
              <td key={at}>{cell}</td>
            ))}
            <td>
              {minutes.slice(-3).map((value, at) => (
                <div key={at}>
                  <progress className="progress-bar" value={value} max={longest} aria-hidden />{" "}
                  {value}
                </div>
              ))}
            </td>
          </tr>
        ))}
      </RecordTable>
      {rows.some(({ best }) => best.endsWith(OLDER_SPEC_MARK)) && (
        <p className="soft">
          {OLDER_SPEC_MARK} The properties have changed since. Grade again:{" "}
          <code>kata grade --outdated</code>
        </p>
      )}
      {sorted.slice(0, MAX_FULL_KATAS).map((history) => (
        <KataAttempts key={history.kata} history={history} isAlone={katas.length === 1} />
      ))}
    </div>
  );
}

function lastWorkOn({ attempts }: KataHistory): string {
  return attempts.at(-1)?.grades.at(-1)?.at ?? attempts.at(-1)?.startedAt ?? "";
}
