/** The condition with which our answer to ticket booking holds a seat. */
export const SAFE_CONDITION = "status = 'free' or (status = 'held' and heldUntil < now())";

/** A condition that lets a fan take a seat while another's hold lasts. */
export const RACING_CONDITION = "status = 'free' or heldUntil > now()";

/** Plants the race in our answer worksheet for ticket booking. */
export function withRace(answerSheet: string): string {
  return answerSheet.replace(SAFE_CONDITION, RACING_CONDITION);
}
