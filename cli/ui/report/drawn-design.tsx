import type { ReactNode } from "react";
import { SystemDiagram } from "../act/system-diagram.tsx";
import { propertyTitle } from "./check-words.ts";
import type { ReportProps } from "./report-props.ts";

/** The candidate's design in the first act that it passes. An act that fails has its own drawing. */
export function DrawnDesign({ report }: Pick<ReportProps, "report">): ReactNode {
  const passed = report.properties.find(({ act, outcome }) => act && outcome === "held");
  if (passed?.act === undefined) return undefined;
  return (
    <section>
      <h2>Your design</h2>
      <p>
        Drawn from the calls that your code made in the act “{propertyTitle(passed)}”. Open any act
        under "Under load" to see its own drawing.
      </p>
      <div className="system-diagram scrolls" translate="no" tabIndex={0}>
        <SystemDiagram act={passed.act} />
      </div>
    </section>
  );
}
