import type { ReactNode } from "react";
import type { DayActivity } from "../../../graders/study/index.ts";
import { Card } from "../parts/card.tsx";
import { shortDate } from "./short-date.ts";

const ROWS = [
  ["designs", "Designs"],
  ["rounds", "Mock interviews"],
  ["walkThroughs", "Walk-throughs"],
  ["drills", "Drills answered"],
  ["cards", "Cards answered"],
  ["grades", "Code graded"],
] as const;

/** A row of days for each kind of practice, so that a neglected one shows as a gap. */
export function ActivityChart({ days }: { readonly days: readonly DayActivity[] }): ReactNode {
  return (
    <Card className="activity" tabIndex={0} role="region" aria-label="Practice by day">
      <table>
        <thead>
          <tr>
            <td />
            {days.map(({ date }, at) => (
              <th key={date} scope="col">
                <span className={at % 7 === 6 ? "date" : "visually-hidden"}>{shortDate(date)}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ROWS.map(([kind, label]) => (
            <tr key={kind}>
              <th scope="row">{label}</th>
              {days.map((day) => (
                <td key={day.date} title={shortDate(day.date)}>
                  {day[kind] > 0 && day[kind]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  );
}
