import type { ReactNode } from "react";
import type { GradeReport, PropertyResult } from "../../../graders/model/index.ts";
import type { CodePlace } from "./code-place.ts";

/** A report, and the parts that differ between the app and a file. */
export interface ReportProps {
  readonly report: GradeReport;
  readonly renderPlace: (place: CodePlace) => ReactNode;
  /** The ways to look further into a failure. */
  readonly renderMore: (property: PropertyResult) => ReactNode;
}
