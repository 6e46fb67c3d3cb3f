import { LETTERS } from "../../../designs/task/option-letters.ts";

/**
 * `silence` asks for something that the sheet does not say, and holds nothing against it yet. A `weakness`
 * is a fault of the design. Both are settled on the sheet; `talk` is settled by an answer, and `weakest` by
 * picking a box or a step. Only older logs have a `choice`, which let the candidate pick the next topic.
 */
export const TOPICS = ["estimate", "silence", "weakness", "talk", "weakest", "choice"] as const;

/** A question about the candidate's own sheet. It is logged whole, so the report needs no regrading. */
export interface Probe {
  /** The same fault has the same key, whatever its figures. */
  readonly key: string;
  readonly topic: (typeof TOPICS)[number];
  /** The ID of the agenda entry that it poses: a challenge, or another requirement of a pass. */
  readonly entry?: string;
  readonly ask: string;
  /** The answers to choose from. */
  readonly options?: readonly string[];
  /** The question without a prediction's list of boxes, or without what a challenge's card shows. */
  readonly scene?: string;
  /** If it names a failure: what goes wrong, without the question. */
  readonly finding?: string;
  /** If `ask` is for a prediction: what the interviewer shows after it. */
  readonly figure?: string;
  /** The boxes that give way. */
  readonly boxes: readonly string[];
  /** The boxes that it offers, for a prediction or a deep dive. */
  readonly choices?: readonly string[];
  /** If it asks for the weakest box or step: where the design breaks, before the answer can repair it. */
  readonly failures?: readonly FailurePlace[];
  readonly hint: string;
  readonly worked: string;
  /** If it is settled by an answer: the points of a good one, which the candidate checks theirs against. */
  readonly points?: readonly string[];
  /** The skill that it tests, such as `caching`. */
  readonly skill?: string;
}

/** A failure, and where on the board it is. */
export interface FailurePlace {
  readonly headline: string;
  /** The ID of its request, or "". */
  readonly request: string;
  /** Where its step begins, if it is at a step. */
  readonly from?: string | undefined;
  readonly box?: string | undefined;
  /** All the boxes that it names. A dual write is placed at its second write, and names the box of its first. */
  readonly names: readonly string[];
}

/** The question with its lettered options, as the interviewer says it. */
export function spokenQuestion({ ask, options = [] }: Probe): string {
  return [ask, ...options.map((text, at) => `  ${LETTERS[at]}. ${text}`)].join("\n");
}

/** The event that asks a question, if there is one to ask. */
export function asking(
  probe: Probe | undefined,
): { readonly kind: "probe"; readonly probe: Probe }[] {
  return probe === undefined ? [] : [{ kind: "probe", probe }];
}

/** `estimate.readRps`, `peak@Redis` */
export function keyOf(id: string, box?: string): string {
  return box === undefined ? id : `${id}@${box}`;
}

/** The check or the estimate that a probe is about. */
export function subjectOf({ key }: Pick<Probe, "key">): string {
  return key.replace(/[@?].*/s, "");
}
