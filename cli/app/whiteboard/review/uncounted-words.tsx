import type { ReactNode } from "react";
import { uncountedWordsSection } from "../../../ui/worksheet/uncounted-words-section.ts";
import { ReportLines } from "../findings/report-lines.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { useShow } from "./use-show.ts";

/** The words in the steps that the worksheet's edition does not count, and what they would cause. */
export function UncountedWords(): ReactNode {
  const { run } = useWhiteboard();
  const show = useShow();
  if (run?.report.design?.uncountedWords === undefined) return undefined;
  const { title, lines } = uncountedWordsSection(run.report, "app");
  return (
    <section className="review-result" aria-label={title}>
      <h3>{title}</h3>
      {/* Only what counts as an open question gets a question mark. */}
      <ReportLines lines={lines.map((it) => ({ ...it, mark: "none" }))} show={show} />
    </section>
  );
}
