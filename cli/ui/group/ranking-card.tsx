import type { ReactElement, ReactNode } from "react";
import { propertyTitle } from "../report/check-words.ts";
import { RecordTable } from "../table/record-table.tsx";
import type { Breakdown, Ranking } from "./ranking.ts";

interface Props {
  readonly ranking: Ranking;
  /** The viewer's name among the members. */
  readonly you: string | undefined;
  /** Shown beside the title. */
  readonly action: ReactNode;
}

export function RankingCard({ ranking, you, action }: Props): ReactElement {
  const { kind, title, columns, rows, notes, breakdown } = ranking;
  return (
    <section className="ranking">
      <header>
        <h3>{title}</h3>
        {action}
      </header>
      <RecordTable
        label={kind === "overall" ? title : `Ranking of the ${kind} ${title}`}
        columns={["place", "member", ...columns]}
      >
        {rows.map(({ place, member, cells: [result, ...cells], tone }) => (
          <tr key={member} data-you={member === you || undefined}>
            <td>{place ?? "none"}</td>
            <th scope="row">
              <bdi>{member}</bdi>
            </th>
            <td>
              <span className="pill" data-tone={tone}>
                {result}
              </span>
            </td>
            {cells.map((cell, at) => (
              <td key={at}>{cell}</td>
            ))}
          </tr>
        ))}
      </RecordTable>
      {notes.map(({ tone, text }) => (
        <p key={text} className="note" data-tone={tone}>
          {text}
        </p>
      ))}
      {breakdown !== undefined && breakdown.lines.length > 0 && (
        <details>
          <summary>Each {breakdown.heading}</summary>
          <BreakdownTable breakdown={breakdown} label={`Each ${breakdown.heading} of ${title}`} />
        </details>
      )}
    </section>
  );
}

function BreakdownTable(props: {
  readonly breakdown: Breakdown;
  readonly label: string;
}): ReactElement {
  const { heading, members, lines } = props.breakdown;
  return (
    <RecordTable label={props.label} columns={[heading, ...members]}>
      {lines.map(({ label, points, values }, line) => (
        <tr key={line}>
          <th scope="row">
            {heading === "property" ? propertyTitle({ id: label }) : label}{" "}
            {points !== undefined && <span className="soft">({points} points)</span>}
          </th>
          {values.map((value, at) => (
            <td key={at}>
              {typeof value === "boolean" ? (
                <span className="pill" data-tone={value ? "good" : "bad"}>
                  {value ? "holds" : "fails"}
                </span>
              ) : (
                (value ?? <span className="soft">not judged</span>)
              )}
            </td>
          ))}
        </tr>
      ))}
    </RecordTable>
  );
}
