import { KataError } from "../../../model/kata-error.ts";

/** Tells an assistant why its call changed nothing, and what to do next. */
export function refusal(why: string, next: string): KataError {
  return new KataError("tool-refused", { why, next });
}
