import { isAlternative } from "../../model/branches.ts";
import { isOneMessage, type Step } from "../../model/design.ts";

/**
 * Whether the row of `first` is marked as done before the transaction of `effect` begins. That `effect` shares a
 * transaction with some other write then does not help.
 * @param writes the caller's writes to that store before `effect`
 */
export function isCommittedEarlier(first: Step, effect: Step, writes: readonly Step[]): boolean {
  const path = writes.filter((it) => it.branch !== "rare" && !isAlternative(it, effect));
  const closing = path.find(
    (it) => it !== first && it.name === first.name && it.attributes.state === "done",
  );
  if (closing === undefined) return false;
  return path
    .slice(path.indexOf(closing))
    .some((it) => it.attributes.commit === "separate" && !isOneMessage(it, closing));
}
