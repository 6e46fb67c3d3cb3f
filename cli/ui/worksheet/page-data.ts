import type { System } from "../../../graders/worksheet/definition/system.ts";
import type { Audience } from "../../../graders/worksheet/render/render-markdown.ts";

/** What the CLI puts into a worksheet's page for its script. */
export interface PageData {
  readonly audience: Audience;
  /** The name to save under. */
  readonly file: string;
  /** The sheet as it was generated. */
  readonly markdown: string;
  readonly system: System;
  /** Grades a sheet from before the system had a design. */
  readonly keywordSystem: System | undefined;
  /** Grades a sheet from before its steps were typed. */
  readonly format2System: System | undefined;
}
