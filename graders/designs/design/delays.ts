import { secondsOf } from "../task/attributes.ts";
import { isAlternative } from "./branches.ts";
import { type Hop, isOneMessage, isParallel } from "./design.ts";

/**
 * A step's own delay: `after=10s`. A client's delay only starts a request later, so it counts as none. A call and the
 * work behind it come from one line, and wait once.
 */
export function afterSecondsOf({ from, line, parent, attributes }: Hop): number {
  if (from.kind === "client" || parent?.line === line) return 0;
  return secondsOf(attributes["after"]) ?? 0;
}

/** Whether a queue or a bus holds a message back. Its sender does not wait for that. */
export function isDelayedMessage(hop: Hop): boolean {
  return hop.verb === "send" && afterSecondsOf(hop) > 0;
}

/**
 * How long a box waits before it takes a step, counted from the call that reached the box. That is the longest delay
 * of the step and of the box's earlier calls, and not their sum: the steps of one `opt after 10s` wait together.
 */
export function startSecondsOf(hop: Hop, hops: readonly Hop[]): number {
  const earlier = hops.filter(
    (it) =>
      it.line < hop.line &&
      it.from === hop.from &&
      it.parent === hop.parent &&
      it.timerLine === hop.timerLine &&
      holdsUp(it, hop),
  );
  return Math.max(...[hop, ...earlier].map(afterSecondsOf));
}

function holdsUp(earlier: Hop, hop: Hop): boolean {
  if (earlier.isHandOff || earlier.verb === "deliver" || isDelayedMessage(earlier)) return false;
  return !isParallel(earlier, hop) && isOnWayTo(earlier, hop);
}

/** Whether a step runs whenever a later step does. A step below a block does not wait for a retry inside it. */
export function isOnWayTo(earlier: Hop, hop: Hop): boolean {
  if (earlier.branch !== "always" && earlier.branch !== hop.branch) return false;
  if (earlier.isOptional === true && hop.isOptional !== true) return false;
  if (earlier.attributes["if"] !== undefined && !isCausedBy(hop, earlier)) return false;
  const choices = earlier.lanes.filter((lane) => !lane.isParallel);
  const isInSameBlocks = choices.every(({ block }) => hop.lanes.some((it) => it.block === block));
  return isInSameBlocks && !isAlternative(earlier, hop);
}

function isCausedBy(hop: Hop | undefined, cause: Hop): boolean {
  return hop !== undefined && (hop === cause || isCausedBy(hop.parent, cause));
}

/** Gives a delay to every step of its message, since they are one transaction. */
export function shareDelays(hops: readonly Hop[]): void {
  for (const delayed of hops) {
    const after = delayed.attributes["after"];
    if (after === undefined) continue;
    for (const hop of hops.filter((it) => isOneMessage(it, delayed)))
      Object.assign(hop, { attributes: { after, ...hop.attributes } });
  }
}
