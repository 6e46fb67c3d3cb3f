import type { ReactNode } from "react";
import {
  fleetRows,
  loadText,
  SCALE_TITLE,
  USAGE_COLUMNS,
  usageRows,
  weakPointText,
} from "../act/scale-facts.ts";
import type { ReportProps } from "./report-props.ts";
import { ReportTable } from "./report-table.tsx";

/** What a solved system would need at the load of its worksheet, and the figures behind that. */
export function ScaleResults({ report: { scale } }: Pick<ReportProps, "report">): ReactNode {
  if (scale === undefined) return undefined;
  const weakPoint = weakPointText(scale);
  return (
    <section>
      <h2>{SCALE_TITLE}</h2>
      <p>{loadText(scale)}</p>
      <ReportTable columns={["Needs", "Your design", "Ours"]} rows={fleetRows(scale)} />
      {weakPoint !== undefined && (
        <>
          <h3>What gives way first</h3>
          <p>{weakPoint}</p>
        </>
      )}
      <h3>What one request uses, with the jobs that it causes</h3>
      <ReportTable columns={USAGE_COLUMNS} rows={usageRows(scale)} />
      <h3>Not measured</h3>
      <ul>
        {scale.notMeasured.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </section>
  );
}
