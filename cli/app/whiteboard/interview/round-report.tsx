import { Fragment, type ReactElement, useMemo, useState } from "react";
import type { Block } from "../../../../graders/worksheet/interview/report/report-part.ts";
import { roundReport } from "../../../../graders/worksheet/interview/report/round-report.ts";
import { scoreRound } from "../../../../graders/worksheet/interview/report/score-round.ts";
import type { Session } from "../../../../graders/worksheet/interview/session.ts";
import { download } from "../../single-file/sheet-file.ts";
import { withCode } from "./with-code.tsx";

interface Props {
  readonly session: Session;
  readonly close: () => void;
}

export function RoundReport({ session, close }: Props): ReactElement {
  const [isSaved, setSaved] = useState(false);
  const parts = useMemo(
    () => roundReport(session, scoreRound(session, session.snapshots.get("final") ?? "")),
    [session],
  );
  const name = `${session.setup.system}-round-${session.setup.seed}.jsonl`;
  const save = (): void => {
    download(
      name,
      session.events.map((event) => `${JSON.stringify(event)}\n`).join(""),
      "application/jsonl",
    );
    setSaved(true);
  };
  return (
    <div className="round-report">
      <div className="row">
        <button type="button" className="primary" onClick={save}>
          Save the round
        </button>
        <button
          type="button"
          onClick={() =>
            (isSaved || confirm("This round is not saved. Close its report?")) && close()
          }
        >
          Close the report
        </button>
      </div>
      <p className="soft">
        To put it into your history: <code>kata mock --resume {name}</code>
      </p>
      {parts.map(({ title, blocks }) => (
        <Fragment key={title}>
          <h2>{title}</h2>
          {blocks.map((block, at) => (
            <BlockView key={at} block={block} />
          ))}
        </Fragment>
      ))}
    </div>
  );
}

function BlockView({ block }: { readonly block: Block }): ReactElement {
  if (typeof block === "string") return <p>{withCode(block)}</p>;
  if ("items" in block)
    return (
      <ul>
        {block.items.map((item, at) => (
          <li key={at}>{withCode(item)}</li>
        ))}
      </ul>
    );
  const { head, rows } = block;
  return (
    <table>
      <thead>
        <tr>
          {head.map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, at) => (
          <tr key={at}>
            {row.map((cell, column) => (
              <td key={column} data-name={head[column]}>
                {withCode(cell)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
