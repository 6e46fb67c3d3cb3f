import type { Route } from "../../calculate/plan.ts";
import { type Fault, ask, gate, stepText } from "../check.ts";
import { type Hop, ancestorsOf, capacityOf, isDurableWrite, stepOf } from "../../graph/design.ts";

/**
 * The weakest link between something durable and an effect: a hand-off that nobody confirms, a bus, or a
 * message that is acknowledged too early. A failure outranks a question.
 * @param chain the effect and the hops that lead to it, nearest first
 */
export function weakLinks(chain: readonly Hop[], { request, hops }: Route): Fault[] {
  const [effect] = chain;
  if (effect === undefined) return [];
  const faults = chain.flatMap((hop, at): Fault | [] => {
    const { from, to, verb, attributes } = hop;
    const lost = (why: string): Fault =>
      gate(
        `in \`${request}\`, ${why}, so after a crash nothing will ${stepText(stepOf(effect))}`,
        hop,
      );
    if (verb === "send" && !isDurableWrite(hop)) return lost(`${to.name} keeps nothing`);
    if (verb === "deliver" && capacityOf(from).role === "broker") {
      const step = hops.find(
        (it) =>
          it.verb === "ack" && it.parent === hop && it.branch !== "rare" && it.lanes.length === 0,
      );
      const isEarly =
        step !== undefined && hops.indexOf(step) < hops.indexOf(chain[at - 1] ?? effect);
      if (isEarly || attributes.ack === "before")
        return lost(`${to.name} acknowledges its message first`);
      return step !== undefined || attributes.ack === "after"
        ? []
        : ask(hop, "ack", "before after");
    }
    if (attributes.ack === "none")
      return lost(`${from.name} does not wait until ${to.name} has the message`);
    if (
      !hop.isHandOff ||
      attributes.ack === "stored" ||
      ["store", "broker"].includes(capacityOf(from).role) ||
      hop.outboxOf !== undefined
    )
      return [];
    return verb === "send"
      ? ask(hop, "ack", "none stored")
      : lost(`${from.name} hands off to ${to.name}, and nobody waits for the result`);
  });
  const failure = faults.find(({ isQuestion }) => isQuestion !== true);
  return failure === undefined ? faults : [failure];
}

/** An effect that nothing durable precedes must be done, or safely queued, before the caller is answered. */
export function unawaitedWrite(effect: Hop, route: Route): Fault[] {
  const chain = [effect, ...ancestorsOf(effect)];
  const kept = chain.findLast(isDurableWrite) ?? effect;
  const root = chain.at(-1);
  if (kept.isBeforeReply || route.task?.isInternal === true || root?.isBeforeReply !== true)
    return weakLinks(chain, route);
  return [
    gate(
      `\`${route.request}\` answers before anything is on disk, so after a crash nothing will ${stepText(stepOf(effect))}`,
      kept,
    ),
  ];
}
