import { type ReactNode, use } from "react";
import { PASS_MARK_PERCENT } from "../../../graders/designs/index.ts";
import type { Progress } from "../../../graders/study/index.ts";
import { LineChart } from "../chart/line-chart.tsx";
import { EmptyState } from "../parts/empty-state.tsx";
import { RecordTable } from "../table/record-table.tsx";
import { roundsChart } from "./history-charts.ts";
import { localTime } from "./local-time.ts";
import { HrefContext, PageLink } from "./page-link.tsx";

export function Designs({ designs }: Pick<Progress, "designs">): ReactNode {
  if (designs.length === 0)
    return (
      <EmptyState title="No design yet">
        <PageLink to="design" name="url-shortener">
          The URL shortener
        </PageLink>{" "}
        is a good first design.
      </EmptyState>
    );
  return (
    <RecordTable label="Designs" columns={["Problem", "Result", "Under load", "Last edit"]}>
      {designs.map(({ name, system, title, state, holdsUp, hasPassed, date }) => (
        <tr key={name}>
          <th scope="row">
            <PageLink to="design" name={name === `${system}.md` ? system : undefined}>
              {title}
            </PageLink>{" "}
            {name !== `${system}.md` && <small className="soft">{name}</small>}
          </th>
          <td>{state}</td>
          <td>
            <span className="pill" data-tone={hasPassed ? "good" : undefined}>
              {holdsUp ? "Passes" : hasPassed ? "Passed earlier" : "Does not pass yet"}
            </span>
          </td>
          <td>{date}</td>
        </tr>
      ))}
    </RecordTable>
  );
}

export function Rounds({ rounds, interviews }: Pick<Progress, "rounds" | "interviews">): ReactNode {
  if (rounds.length + interviews.length === 0)
    return (
      <EmptyState title="No mock interview yet">
        Try one once you have designed a system at your own pace.
      </EmptyState>
    );
  const chart = roundsChart(rounds.filter(({ isEmpty }) => !isEmpty));
  return (
    <>
      {chart && <LineChart {...chart} />}
      <RecordTable label="Mock interviews" columns={["Exercise", "Result", "When"]}>
        {rounds.toReversed().map((round, at) => (
          <Round key={at} {...round} />
        ))}
        {interviews.map(({ title, level, state, date }, at) => (
          <tr key={at}>
            <th scope="row">
              {title} <small className="soft">design, {level}</small>
            </th>
            <td>{state}</td>
            <td>{date}</td>
          </tr>
        ))}
      </RecordTable>
    </>
  );
}

function Round(round: Progress["rounds"][number]): ReactNode {
  const { title, format, level, points, firstPoints, minutes, at, folder, isEmpty } = round;
  const hasPage = use(HrefContext) !== undefined && format === "design";
  return (
    <tr>
      <th scope="row">
        <PageLink to="round" name={hasPage ? folder?.split("/").at(-1) : undefined}>
          {title}
        </PageLink>{" "}
        <small className="soft">
          {format}
          {level && `, ${level}`}
        </small>
      </th>
      <td>
        {points} points in {minutes} min
        {firstPoints !== undefined &&
          !isEmpty &&
          `; your first design ${firstPoints >= PASS_MARK_PERCENT ? "passed" : "did not pass"}`}{" "}
        {round.isIncorrect === true && (
          <span className="pill" data-tone="warn">
            Not yet correct
          </span>
        )}{" "}
        {isEmpty && <span className="pill">Does not count</span>}
        {round.friendVerdict !== undefined && (
          <div className="soft">Your friend's opinion: {round.friendVerdict}</div>
        )}
        {!hasPage && folder && (
          <div className="soft">
            <code>{folder}/report.md</code>
          </div>
        )}
      </td>
      <td>{localTime(at)}</td>
    </tr>
  );
}
