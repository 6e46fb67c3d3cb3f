import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { isAfterFailure, isAlternative } from "../../model/branches.ts";
import { consumerOf, type Step, stepNameOf, stepsBefore } from "../../model/design.ts";
import { commitTogether } from "../../model/retry-keys.ts";
import { weaklyMemoized } from "../../text/memoized.ts";

/* Works out which rows a crashed request leaves behind, and which job looks for them. */

/** The write that decides what the row of `first` says to these polls, after a crash before `effect`. */
export function lastCommitted(
  { steps }: Route,
  first: Step,
  effect: Step,
  polls: readonly Step[],
): Step {
  // A row that stays pending helps only if a job looks for it in its own table.
  const isSought = polls.some((poll) => seeksPending(poll, first));
  const last = stepsBefore(effect, steps).findLast(
    (it) =>
      stepNameOf(it) === stepNameOf(first) &&
      it.to === first.to &&
      !isAfterFailure(it, steps) &&
      !isAlternative(it, effect) &&
      !(isSought && isUndoneWith(it, effect, steps)),
  );
  return last ?? first;
}

/** Whether a crash before `effect` undoes an earlier `write` too, because they are in one transaction. */
function isUndoneWith(write: Step, effect: Step, steps: readonly Step[]): boolean {
  if (effect.verb !== "write" || effect.from !== write.from) return false;
  if (consumerOf(effect) !== consumerOf(write)) return false;
  // No transaction stays open while the provider is called.
  const between = steps.slice(steps.indexOf(write), steps.indexOf(effect));
  if (between.some(({ verb }) => verb === "call")) return false;
  const writes = steps.filter(({ verb }) => verb === "write");
  return commitTogether(write, effect, writes);
}

/** Whether a job's read looks for pending rows in the table of `write`. */
function seeksPending(poll: Step, write: Step): boolean {
  return poll.attributes.state === "pending" && poll.name === write.name && poll.to === write.to;
}

/**
 * Drops the polls for the pending rows of other requests, if some poll reads the rows that this request leaves
 * pending. A job that finishes payments is then not taken for the one that finishes refunds.
 */
export function withoutOthersPolls(
  { routes }: Blueprint,
  route: Route,
  polls: readonly Step[],
): Step[] {
  const writesFor = (poll: Step, request: Route): readonly Step[] => writesSoughtIn(request)(poll);
  const finishes = (poll: Step, request: Route): boolean =>
    writesFor(poll, request).some(({ attributes }) => attributes.state === "pending");
  if (!polls.some((poll) => finishes(poll, route))) return [...polls];
  return polls.filter(
    (poll) =>
      !writesFor(poll, route).every(keepsStatus) ||
      !routes.some((other) => other.task !== undefined && finishes(poll, other)),
  );
}

const writesSoughtIn = weaklyMemoized(({ steps }: Route) =>
  weaklyMemoized((poll: Step) =>
    steps.filter((it) => it.verb === "write" && seeksPending(poll, it)),
  ),
);

/** Whether a write is an update that lists its values, and none of them is a status. */
function keepsStatus({ statement, attributes }: Step): boolean {
  if (statement?.kind !== "access" || statement.effect !== "update") return false;
  return statement.set.length > 0 && attributes.state === undefined;
}
