import type { Translation } from "../../../../graders/rounds/index.ts";
import type { Operation } from "../operation.ts";
import type { ModelProgress } from "./progress.ts";

export interface Said {
  readonly system: string;
  readonly sheet: string;
  /** A sentence, or notes for a whole design. */
  readonly words: string;
  /** The request or job on the screen, which "here" or "step 3" would mean. */
  readonly diagram?: string | undefined;
}

export interface SayItApi {
  /** Saves nothing. `proposalOf` shows what the translation would change. */
  readonly translate: Operation<Said, Translation, ModelProgress>;
}
