import type { ReactElement } from "react";
import type { MemberWeek } from "../../../graders/study/index.ts";
import { RecordTable } from "../progress/record-table.tsx";
import { shortDate } from "../progress/short-date.ts";
import { QUIET_WEEK, weekEntries } from "./group-words.ts";

interface Props {
  readonly weeks: readonly MemberWeek[];
  readonly you: string | undefined;
}

/** Who has done what in the last seven days. */
export function WeekTable({ weeks, you }: Props): ReactElement {
  return (
    <RecordTable label="Each member's week" columns={["member", "work"]}>
      {weeks.map((week) => {
        const { member, days, sharedOn } = week;
        const entries = weekEntries(week);
        const activeDays = days.filter(({ isActive }) => isActive).length;
        return (
          <tr key={member} className="member-week" data-you={member === you || undefined}>
            <th scope="row">
              <bdi>{member}</bdi>
              <span className="days" role="img" aria-label={`Active on ${activeDays} of 7 days`}>
                {days.map(({ date, isActive }) => (
                  <i key={date} title={shortDate(date)} data-active={isActive || undefined} />
                ))}
              </span>
              {member !== you && sharedOn !== undefined && (
                <small className="soft">Shared {shortDate(sharedOn)}</small>
              )}
            </th>
            <td>
              {entries.length === 0 && <span className="soft">{QUIET_WEEK}</span>}
              {entries.map(({ label, text }) => (
                <div key={label}>
                  <span className="soft">{label}:</span> {text}
                </div>
              ))}
            </td>
          </tr>
        );
      })}
    </RecordTable>
  );
}
