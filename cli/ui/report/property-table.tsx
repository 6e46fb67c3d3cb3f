import type { ReactNode } from "react";
import type { PropertyResult } from "../../../graders/model/index.ts";
import { formatPoints } from "../grade/grade-facts.ts";
import { RecordTable, Rows } from "../table/record-table.tsx";
import { propertyTitle } from "./check-words.ts";
import { duration } from "./growth-chart.ts";
import { OutcomePill } from "./outcome-pill.tsx";

/** Every property with its result and its points. */
export function PropertyTable({
  properties,
}: {
  readonly properties: readonly PropertyResult[];
}): ReactNode {
  if (properties.length === 0) return undefined;
  return (
    <section>
      <h2>All properties checked</h2>
      <p className="soft">A property tests a rule of the task on many inputs.</p>
      <RecordTable
        label="All properties"
        columns={["Property", "Result", "Points", "Inputs tried", "Time"]}
      >
        <Rows of={properties.map(cellsOf)} />
      </RecordTable>
    </section>
  );
}

function cellsOf({ id, claim, outcome, polish, worth, runs, ms }: PropertyResult): ReactNode[] {
  return [
    <span key="title" className="sentence">
      {propertyTitle({ id, claim })}
    </span>,
    <OutcomePill key={id} outcome={outcome} polish={polish} />,
    `${formatPoints(outcome === "held" ? worth : 0)} of ${formatPoints(worth)}`,
    runs.toLocaleString("en"),
    duration(Math.max(0.001, ms)),
  ];
}
