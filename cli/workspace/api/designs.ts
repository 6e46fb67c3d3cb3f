import type { PageData } from "../../ui/worksheet/page-data.ts";
import type { Operation } from "./operation.ts";

export interface DesignSummary {
  readonly slug: string;
  readonly title: string;
  readonly level: string;
  /** The task, or why a user's own definition cannot be read. */
  readonly prompt: string;
  readonly state: "new" | "begun" | "holds";
}

/** The systems to design. Their sheets are read and saved as files. */
export interface DesignsApi {
  readonly list: Operation<void, readonly DesignSummary[]>;
  readonly open: Operation<
    { readonly system: string; readonly audience: "candidate" | "answers" },
    PageData
  >;
}
