import type { Operation } from "../operation.ts";
import type { ModelProgress } from "./progress.ts";

export interface InterviewApi {
  /** Has the model take its turn in a round. Without `text`, it opens or resumes the interview. */
  readonly interview: Operation<
    { readonly id: string; readonly text?: string | undefined },
    void,
    ModelProgress
  >;
}
