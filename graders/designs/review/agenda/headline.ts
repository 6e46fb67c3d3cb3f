import type { ParamsOf, RuleId } from "../../text/diagnostic.ts";

/** What goes wrong, in about seven words, and then in one sentence. Neither names the repair. */
export type Headline = readonly [title: string, sentence: string];

/** What a headline may name besides the parameters of its finding. */
export interface Names {
  /** The box that the finding's step goes to, or else the finding's own box. */
  readonly to: string;
  readonly from: string;
  /** The label of the finding's request, in quotation marks. */
  readonly request: string;
  /** Whether all work comes to `to` through queues, so that an overload only delays it. */
  readonly isQueueFed: boolean;
}

/** The headlines that hold in any task, by the IDs of their findings. */
export type Headlines = {
  readonly [Id in RuleId]?: (params: ParamsOf<Id>, names: Names) => Headline;
};
