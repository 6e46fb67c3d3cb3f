import type { FollowUp, OpenMock, ScalingRuns } from "../../../graders/rounds/index.ts";
import type { MarkdownDocument } from "../../ui/markdown/markdown-document.ts";
import type { Operation } from "./operation.ts";

interface Slug {
  readonly slug: string;
}

export interface OpenScaling extends OpenMock {
  readonly statement: MarkdownDocument;
  readonly sharedRules: string;
  readonly minutesUsed: number;
  readonly stub: string;
  /** The file to edit. */
  readonly path: string;
  readonly runs: ScalingRuns;
  /** A worked answer has been shown, so no more runs count. */
  readonly isFinal: boolean;
  /** The questions about the best run, with the answers so far, and ours where they are revealed. */
  readonly followUps: readonly (FollowUp & { readonly worked?: string })[];
}

export interface ScalingOverview {
  readonly task: MarkdownDocument;
  /** The round under way, if it is on this system. */
  readonly open: OpenScaling | undefined;
  readonly lastReport: MarkdownDocument | undefined;
}

/** The 45-minute round of a system, in the same files as `kata mock --format system`. */
export interface ScalingApi {
  readonly read: Operation<Slug, ScalingOverview>;
  readonly start: Operation<Slug, void>;
  /** Puts the saved service under load. `read` then has the result. */
  readonly run: Operation<Slug, void>;
  /** Takes a hint about what fails now. `read` then has it, unless the result says why there is none. */
  readonly hint: Operation<Slug, { readonly whyNone?: string }>;
  readonly answer: Operation<Slug & FollowUp, void>;
  /** Lets `read` show our answer to a question, and makes the score final. */
  readonly reveal: Operation<Slug & Pick<FollowUp, "question">, void>;
  /** Writes the report of the runs so far, and records the round. */
  readonly finish: Operation<Slug, void>;
}
