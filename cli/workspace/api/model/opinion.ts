import type { Operation } from "../operation.ts";
import type { ModelProgress } from "./progress.ts";

export interface OpinionApi {
  readonly secondOpinion: Operation<
    { readonly system: string; readonly sheet: string },
    readonly string[],
    ModelProgress
  >;
}
