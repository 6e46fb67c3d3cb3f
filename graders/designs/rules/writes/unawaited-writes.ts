import type { Route } from "../../calculate/blueprint.ts";
import { type Fault, ask, gate } from "../check.ts";
import { type Hop, ancestorsOf, capacityOf, isDurableWrite, stepOf } from "../../design/design.ts";

/**
 * The weakest link between something durable and an effect: a hand-off that nobody confirms, a bus, or a
 * message that is acknowledged too early. A failure outranks a question.
 * @param chain the effect and the hops that lead to it, nearest first
 */
export function weakLinks(chain: readonly Hop[], { request = "", hops }: Route): Fault[] {
  const [effect] = chain;
  if (effect === undefined) return [];
  const lost = { request, step: stepOf(effect) };
  const faults = chain.flatMap((hop, at): Fault | [] => {
    const { from, to, verb, attributes } = hop;
    const atBox = { ...lost, box: to.name };
    const atArrow = { ...lost, from: from.name, to: to.name };
    if (verb === "send" && !isDurableWrite(hop))
      return gate({ rule: "message-not-kept", params: atBox }, hop);
    if (verb === "deliver" && capacityOf(from).role === "broker") {
      const step = hops.find(
        (it) =>
          it.verb === "ack" && it.parent === hop && it.branch !== "rare" && it.lanes.length === 0,
      );
      const isEarly =
        step !== undefined && hops.indexOf(step) < hops.indexOf(chain[at - 1] ?? effect);
      if (isEarly || attributes.ack === "before")
        return gate({ rule: "acknowledged-too-early", params: atBox }, hop);
      return step !== undefined || attributes.ack === "after"
        ? []
        : ask(hop, "ack", "before after");
    }
    if (attributes.ack === "none")
      return gate({ rule: "send-not-confirmed", params: atArrow }, hop);
    if (
      !hop.isHandOff ||
      attributes.ack === "stored" ||
      ["store", "broker"].includes(capacityOf(from).role) ||
      hop.outboxOf !== undefined
    )
      return [];
    return verb === "send"
      ? ask(hop, "ack", "none stored")
      : gate({ rule: "hand-off-not-awaited", params: atArrow }, hop);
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
      {
        rule: "answer-before-disk",
        params: { request: route.request ?? "", step: stepOf(effect) },
      },
      kept,
    ),
  ];
}
