import { Fragment, type ReactElement, useMemo } from "react";
import {
  type Block,
  opinionParts,
  roundReport,
  scoreRound,
  type Session,
} from "../../../../graders/rounds/index.ts";
import { type CodeRenderer, withCode } from "./with-code.tsx";

/** The result, the findings and what to practice. An assistant's opinion comes before the details. */
const SUMMARY_PARTS = 3;

interface Props {
  readonly session: Session;
  readonly sheet: string;
  /** For the commands in its lists. */
  readonly renderCode?: CodeRenderer | undefined;
}

export function RoundReport({ session, sheet, renderCode }: Props): ReactElement {
  const parts = useMemo(
    () =>
      roundReport(session, scoreRound(session, sheet)).toSpliced(
        SUMMARY_PARTS,
        0,
        ...opinionParts(session),
      ),
    [session, sheet],
  );
  return (
    <div className="round-report">
      {parts.map(({ title, blocks }) => (
        <Fragment key={title}>
          <h2>{title}</h2>
          {blocks.map((block, at) => (
            <BlockView key={at} block={block} renderCode={renderCode} />
          ))}
        </Fragment>
      ))}
    </div>
  );
}

function BlockView({
  block,
  renderCode,
}: Pick<Props, "renderCode"> & { readonly block: Block }): ReactElement {
  if (typeof block === "string") return <p>{withCode(block)}</p>;
  if ("items" in block)
    return (
      <ul>
        {block.items.map((item, at) => (
          <li key={at}>{withCode(item, renderCode)}</li>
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
