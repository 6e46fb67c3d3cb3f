import { isAlternative } from "../../model/branches.ts";
import { isOneMessage, type Step } from "../../model/design.ts";
import { isRecordOfKeys } from "../../model/retry-keys.ts";

/**
 * Whether the row of `first` is complete and committed before the transaction of `effect` begins. That `effect` shares
 * a transaction with some other write then does not help.
 * @param writes the caller's writes to that store before `effect`
 */
export function isCommittedEarlier(first: Step, effect: Step, writes: readonly Step[]): boolean {
  const path = writes.filter((it) => it.branch !== "rare" && !isAlternative(it, effect));
  const own = path.filter(({ name }) => name === first.name);
  const closing = own.find(({ attributes }) => attributes.state === "done") ?? own.at(-1);
  if (closing === undefined || closing.attributes.state === "pending" || isRecordOfKeys(closing))
    return false;
  return path
    .slice(path.indexOf(closing))
    .some((it) => it.attributes.commit === "separate" && !isOneMessage(it, closing));
}
