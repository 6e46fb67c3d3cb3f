import type { ReactElement } from "react";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import type { WrittenReport } from "../../../../graders/study/index.ts";

/** A `report.md` as it was written, with its details collapsed. */
export function WrittenReportView({ page, details }: WrittenReport): ReactElement {
  return (
    <>
      <Markdown document={page} />
      {details !== "" && (
        <section className="report-details">
          <details>
            <summary>In detail</summary>
            <Markdown document={details} />
          </details>
        </section>
      )}
    </>
  );
}
