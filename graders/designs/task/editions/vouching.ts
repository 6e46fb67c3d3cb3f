import type { Edition } from "./edition.ts";
import { isInForce } from "./editions.ts";

/** Whether an author's answer clears a finding even if nothing in the design supports that answer. */
export function acceptsVouching(edition: Edition): boolean {
  return isInForce({ lastEdition: 3 }, edition);
}

/** Whether an answer counts only if the step or the table that it names agrees with it. */
export function comparesAnswers(edition: Edition): boolean {
  return isInForce({ sinceEdition: 5 }, edition);
}
