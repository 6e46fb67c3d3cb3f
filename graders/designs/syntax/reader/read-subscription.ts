import { phraseAt } from "./match-phrase.ts";
import type { ParseState } from "./parse-state.ts";
import type { Surroundings } from "./reading.ts";
import { verbOf } from "./verb-table.ts";

/**
 * Whether the statement subscribes at a bus or a cache, as Redis's `SUBSCRIBE` does. Marks the verb and the channel's
 * name as read. That name ends at a phrase, a condition or another verb.
 */
export function readSubscription(
  statement: ParseState,
  { kind, targetKind }: Surroundings,
): boolean {
  const { tokens } = statement;
  const [first = 0] = statement.openIn();
  const isPubSub = kind !== "self" && (targetKind === "bus" || targetKind === "cache");
  if (!isPubSub || !/^subscribes?$/i.test(tokens[first]?.text ?? "")) return false;
  const endsName = (at: number): boolean =>
    statement.is(at, "only if when unless") ||
    verbOf(tokens[at]) !== undefined ||
    phraseAt(tokens, at, "deliver") !== undefined;
  const { end } = statement.clauseAround(first);
  let at = first + 1;
  while (at < end && !endsName(at)) at += 1;
  statement.read(first, at);
  return true;
}
