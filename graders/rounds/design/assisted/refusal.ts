import { KataError } from "../../../model/kata-error.ts";

/** Tells an assistant why its call changed nothing, and what to do next. */
export class Refusal extends KataError {
  readonly why: string;

  constructor(why: string, next: string) {
    super("tool-refused", { why, next });
    this.why = why;
  }
}

export function refusal(why: string, next: string): Refusal {
  return new Refusal(why, next);
}
