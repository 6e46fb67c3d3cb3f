import type { Assignment } from "../../task/assignment.ts";
import type { SheetFormat } from "./sheet-format.ts";

/** What a design is judged against. */
export interface Subject extends Assignment {
  readonly format: SheetFormat;
}
