import { CHECK_GUIDES, RULE_MESSAGES } from "../../rules/look-up.ts";
import type { RuleMessages } from "../../rules/rule.ts";

/** The checks that `fails:` can name in every task. */
export const GENERAL_CHECKS: readonly string[] = [...CHECK_GUIDES]
  .filter(([, { isPerItem }]) => isPerItem !== true)
  .map(([id]) => id);

/** The IDs that `rule:` can name: all messages except questions. */
export function findingIds(messages: RuleMessages = RULE_MESSAGES): string[] {
  return Object.keys(messages).filter((id) => !id.startsWith("ask-"));
}
